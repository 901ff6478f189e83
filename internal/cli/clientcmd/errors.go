package clientcmd

import (
	"context"
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/client"
)

// ExitStatus returns the process exit status for err:
//
//	0    success
//	1    the request was rejected, or another error occurred
//	2    invalid command line or missing --yes; nothing was changed
//	3    the key or ID was not found
//	4    the cluster is unreachable or overloaded
//	130  interrupted
func ExitStatus(err error) int {
	var usage *usageError
	switch {
	case err == nil:
		return 0
	case errors.As(err, &usage):
		return 2
	case errors.Is(err, context.Canceled):
		return 130
	case errors.Is(err, client.ErrNotFound):
		return 3
	case errors.Is(err, client.ErrNetwork), errors.Is(err, client.ErrUnavailable), errors.Is(err, client.ErrBackpressure):
		return 4
	}
	return 1
}

// displayError wraps an error and replaces its message with one written for CLI users.
type displayError struct {
	text string
	err  error
}

func (e *displayError) Error() string { return e.text }
func (e *displayError) Unwrap() error { return e.err }

func (s *session) explain(err error) error { return Explain(s.client, err) }

// Explain rewrites a client error for CLI users. The result wraps err.
func Explain(cluster *client.Client, err error) error {
	var failure *client.APIError
	var transport *client.TransportError
	var explained *displayError
	switch {
	case err == nil, errors.As(err, &explained):
		return err
	case errors.Is(err, context.Canceled):
		return &displayError{"interrupted", err}
	case errors.Is(err, client.ErrUnauthorized):
		reason := "no reason given"
		if errors.As(err, &failure) && failure.Problem.Detail != "" {
			reason = failure.Problem.Detail
		}
		return &displayError{"authentication required (" + reason + `): set CAMUNDA_CLIENT_ID and CAMUNDA_CLIENT_SECRET, ` +
			`or CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD, or see "tutti profile add --help"`, err}
	case errors.As(err, &failure) && failure.Problem.Detail != "":
		return &displayError{failure.Problem.Detail, err}
	case errors.As(err, &transport) && errors.Is(err, client.ErrNetwork) && !transport.Sent:
		return &displayError{fmt.Sprintf(
			`cannot connect to %s (%v): start a server with "tutti serve", or set --address or CAMUNDA_REST_ADDRESS`,
			cluster.Address(), rootCause(transport.Err)), err}
	}
	return err
}

// rootCause returns the innermost wrapped error.
func rootCause(err error) error {
	for {
		inner := errors.Unwrap(err)
		if inner == nil {
			return err
		}
		err = inner
	}
}
