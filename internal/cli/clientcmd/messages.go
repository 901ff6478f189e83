package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

func messageCommands() []commandSpec {
	var messageVars, signalVars, decisionVars variablesFlag
	var timeToLive time.Duration
	var mustCorrelate bool
	message := client.MessagePublicationRequest{}
	return []commandSpec{{
		use: "publish MESSAGE [CORRELATION-KEY] [NAME=VALUE…]", short: "Publish a message", args: cobra.MinimumNArgs(1),
		long: `Publish a message. It is correlated to instances that wait for it with the correlation key, or
to a message start event. Without a match it is discarded, unless --keep buffers it.`,
		example: "  tutti publish payment A-17 paid=true\n  tutti publish payment A-17 --keep 1h",
		flags: func(f *pflag.FlagSet) {
			messageVars.declare(f)
			f.DurationVar(&timeToLive, "keep", 0, "time to live: how long to buffer the message")
			f.BoolVar(&mustCorrelate, "must-correlate", false, "fail if no subscription matches")
			f.StringVar(&message.MessageID, "id", "", "message ID, for deduplication")
			f.StringVar(&message.BusinessID, "business-id", "", "business ID of the instance to start or to correlate to")
		},
		run: func(ctx context.Context, s *session, args []string) (err error) {
			message.Name, args = args[0], args[1:]
			if len(args) > 0 && !isAssignment(args[0]) {
				message.CorrelationKey, args = args[0], args[1:]
			}
			if message.Variables, err = messageVars.read(s, args); err != nil {
				return err
			}
			message.TimeToLive = client.Duration(timeToLive)
			return publish(ctx, s, message, mustCorrelate)
		},
	}, {
		use: "signal NAME [NAME=VALUE…]", short: "Broadcast a signal", args: cobra.MinimumNArgs(1), flags: signalVars.declare,
		run: func(ctx context.Context, s *session, args []string) error {
			values, err := signalVars.read(s, args[1:])
			if err != nil {
				return err
			}
			response, err := s.client.BroadcastSignal(ctx, client.SignalBroadcastRequest{SignalName: args[0], Variables: values})
			if err != nil {
				return err
			}
			return s.printOutcome(response, "Broadcast.")
		},
	}, {
		use:     "evaluate DECISION [NAME=VALUE…]",
		short:   "Evaluate a deployed decision",
		args:    cobra.MinimumNArgs(1),
		flags:   decisionVars.declare,
		example: "  tutti evaluate discount total=250",
		run: func(ctx context.Context, s *session, args []string) error {
			values, err := decisionVars.read(s, args[1:])
			if err != nil {
				return err
			}
			result, err := s.client.Evaluate(ctx, args[0], values)
			if err != nil {
				return err
			}
			return s.printJSON(result)
		},
	}}
}

func publish(ctx context.Context, s *session, m client.MessagePublicationRequest, mustCorrelate bool) error {
	if !mustCorrelate {
		response, err := s.client.PublishMessage(ctx, m)
		if err != nil {
			return err
		}
		return s.printOutcome(response, "Published.")
	}
	correlation, err := s.client.CorrelateMessage(ctx, client.MessageCorrelationRequest{
		Name: m.Name, CorrelationKey: m.CorrelationKey, Variables: m.Variables, BusinessID: m.BusinessID,
	})
	// With a business ID, a missing subscription is not the only possible cause, so the server's error is kept.
	if errors.Is(err, client.ErrNotFound) && m.BusinessID == "" {
		return &displayError{fmt.Sprintf("no subscription for message %q with correlation key %q", m.Name, m.CorrelationKey),
			err}
	}
	if err != nil {
		return err
	}
	return s.printOutcome(correlation, "Correlated to process instance %s.", correlation.ProcessInstanceKey)
}
