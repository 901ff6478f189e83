package clientcmd

import (
	"context"
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/client"
)

// ExitStatus is what the program ends with for an error, so that scripts can tell what happened:
//
//	0    it was done
//	1    the cluster refused it, or something went wrong
//	2    the command line is not right; nothing was asked
//	3    there is nothing by that key or id
//	4    the cluster was not reached, or has too much to do: try again later
//	130  it was interrupted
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

// told is an error with another text than its own.
type told struct {
	text string
	err  error
}

func (e *told) Error() string { return e.text }
func (e *told) Unwrap() error { return e.err }

func (s *session) explain(err error) error { return Explain(s.client, err) }

// Explain says what an error of the client means to somebody at a prompt.
func Explain(cluster *client.Client, err error) error {
	var failure *client.APIError
	var transport *client.TransportError
	var already *told
	switch {
	case err == nil, errors.As(err, &already):
		return err
	case errors.Is(err, context.Canceled):
		return &told{"interrupted", err}
	case errors.Is(err, client.ErrUnauthorized):
		why := "it did not say why"
		if errors.As(err, &failure) && failure.Problem.Detail != "" {
			why = failure.Problem.Detail
		}
		return &told{"the cluster does not know you (" + why + "): CAMUNDA_CLIENT_ID and CAMUNDA_CLIENT_SECRET, or CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD, say who you are, or a profile does (\"tutti profile add --help\")", err}
	case errors.As(err, &failure) && failure.Problem.Detail != "":
		return &told{failure.Problem.Detail, err}
	case errors.As(err, &transport) && errors.Is(err, client.ErrNetwork) && !transport.Sent:
		return &told{fmt.Sprintf("no cluster answers at %s (%v): \"tutti serve\" starts one, --address or CAMUNDA_REST_ADDRESS names another", cluster.Address(), cause(transport.Err)), err}
	}
	return err
}

// cause is the innermost of what went wrong: "connection refused" without the way to it.
func cause(err error) error {
	for {
		inner := errors.Unwrap(err)
		if inner == nil {
			return err
		}
		err = inner
	}
}
