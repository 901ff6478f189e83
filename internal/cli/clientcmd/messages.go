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

func messageVerbs() []verb {
	var carried, sent, asked variables
	var keep time.Duration
	var must bool
	message := client.MessagePublicationRequest{}
	return []verb{{
		use: "publish MESSAGE [CORRELATION-KEY] [NAME=VALUE…]", short: "Send a message to the instance that waits for it", args: cobra.MinimumNArgs(1),
		long: `Send a message to the instance that waits for it under the correlation key, or to the process that it starts.
One that nobody waits for is gone, unless --keep says for how long somebody may come for it.`,
		example: "  tutti publish payment A-17 paid=true\n  tutti publish payment A-17 --keep 1h",
		flags: func(f *pflag.FlagSet) {
			carried.flag(f)
			f.DurationVar(&keep, "keep", 0, "for how long to keep it for who comes later")
			f.BoolVar(&must, "must-correlate", false, "fail when nobody waits for it")
			f.StringVar(&message.MessageID, "id", "", "an id, under which the same message is taken once")
		},
		do: func(ctx context.Context, s *session, args []string) (err error) {
			message.Name, args = args[0], args[1:]
			if len(args) > 0 && !isVariable(args[0]) {
				message.CorrelationKey, args = args[0], args[1:]
			}
			if message.Variables, err = carried.read(s, args); err != nil {
				return err
			}
			message.TimeToLive = client.Duration(keep)
			return publish(ctx, s, message, must)
		},
	}, {
		use: "signal NAME [NAME=VALUE…]", short: "Broadcast a signal to all who wait for it", args: cobra.MinimumNArgs(1), flags: sent.flag,
		do: func(ctx context.Context, s *session, args []string) error {
			values, err := sent.read(s, args[1:])
			if err != nil {
				return err
			}
			answer, err := s.client.BroadcastSignal(ctx, client.SignalBroadcastRequest{SignalName: args[0], Variables: values})
			if err != nil {
				return err
			}
			return s.done(answer, "Broadcast.")
		},
	}, {
		use: "evaluate DECISION [NAME=VALUE…]", short: "Evaluate a decision that is deployed, and print its result", args: cobra.MinimumNArgs(1), flags: asked.flag,
		example: "  tutti evaluate discount total=250",
		do: func(ctx context.Context, s *session, args []string) error {
			values, err := asked.read(s, args[1:])
			if err != nil {
				return err
			}
			result, err := s.client.Evaluate(ctx, args[0], values)
			if err != nil {
				return err
			}
			return s.print(result)
		},
	}}
}

func publish(ctx context.Context, s *session, m client.MessagePublicationRequest, must bool) error {
	if !must {
		answer, err := s.client.PublishMessage(ctx, m)
		if err != nil {
			return err
		}
		return s.done(answer, "Published.")
	}
	taken, err := s.client.Correlate(ctx, m.Name, m.CorrelationKey, m.Variables)
	if errors.Is(err, client.ErrNotFound) {
		return &told{fmt.Sprintf("nobody waits for the message %q with the correlation key %q", m.Name, m.CorrelationKey), err}
	}
	if err != nil {
		return err
	}
	return s.done(taken, "%s took it.", taken.ProcessInstanceKey)
}
