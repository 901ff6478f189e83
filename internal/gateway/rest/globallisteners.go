package rest

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const nounGlobalListener = "global task listener"

// registerGlobalListeners sets the handlers for global task listeners.
func (a *API) registerGlobalListeners(h *contract.Handlers) {
	h.CreateGlobalTaskListener = func(
		ctx context.Context, in *contract.CreateGlobalTaskListenerInput,
	) (*contract.GlobalTaskListenerResult, error) {
		b := &in.Body
		return a.changeListener(ctx, globaltables.Create, newListener(b.ID, b.Type, b.EventTypes, b.Retries, b.Priority,
			b.AfterNonGlobal))
	}
	h.UpdateGlobalTaskListener = func(
		ctx context.Context, in *contract.UpdateGlobalTaskListenerInput,
	) (*contract.GlobalTaskListenerResult, error) {
		b := &in.Body
		return a.changeListener(ctx, globaltables.Update, newListener(in.ID, b.Type, b.EventTypes, b.Retries, b.Priority,
			b.AfterNonGlobal))
	}
	h.DeleteGlobalTaskListener = func(ctx context.Context, in *contract.DeleteGlobalTaskListenerInput) error {
		_, err := execute[any](ctx, a, &globaltables.ChangeGlobalListener{
			Change:   globaltables.Delete,
			Listener: state.GlobalListener{ID: in.ID},
		})
		return err
	}
	h.GetGlobalTaskListener = func(
		ctx context.Context, in *contract.GetGlobalTaskListenerInput,
	) (*contract.GlobalTaskListenerResult, error) {
		if err := a.authorize(ctx, identity.Subject{ID: identity.All}); err != nil {
			return nil, err
		}
		all, err := a.cluster.GlobalListeners()
		if err != nil {
			return nil, err
		}
		for _, l := range all {
			if l.ID == in.ID {
				return new(toListener(l)), nil
			}
		}
		return nil, describeNotFound(search.ErrNotFound, nounGlobalListener, in.ID)
	}
	h.SearchGlobalTaskListeners = func(
		ctx context.Context, in *contract.SearchGlobalTaskListenersInput,
	) (*contract.GlobalTaskListenerSearchQueryResult, error) {
		all, err := a.cluster.GlobalListeners()
		if err != nil {
			return nil, err
		}
		page, items, err := searchPermitted(ctx, a, slices.Values(all), func(l *state.GlobalListener) string { return l.ID },
			listenerFields, stringifiedRequest{&in.Body}, toListener)
		return &contract.GlobalTaskListenerSearchQueryResult{Page: page, Items: items}, err
	}
}

func newListener(
	id, jobType string, events []contract.GlobalTaskListenerEventType, retries, priority contract.Opt[int32],
	after contract.Opt[bool],
) state.GlobalListener {
	l := globaltables.NewGlobalListener(id, jobType, nil)
	for _, e := range events {
		l.Events = append(l.Events, string(e))
	}
	l.Retries, l.Priority, l.After = retries.Or(l.Retries), priority.Or(l.Priority), after.Value()
	return l
}

func (a *API) changeListener(
	ctx context.Context, change globaltables.Change, l state.GlobalListener,
) (*contract.GlobalTaskListenerResult, error) {
	stored, err := execute[*state.GlobalListener](ctx, a, &globaltables.ChangeGlobalListener{Change: change, Listener: l})
	if err != nil {
		return nil, err
	}
	return new(toListener(stored)), nil
}

func toListener(l *state.GlobalListener) contract.GlobalTaskListenerResult {
	out := contract.GlobalTaskListenerResult{
		ID:             l.ID,
		Type:           l.Type,
		Retries:        l.Retries,
		Priority:       l.Priority,
		AfterNonGlobal: l.After,
		Source:         sourceOf(l),
	}
	for _, e := range l.Events {
		out.EventTypes = append(out.EventTypes, contract.GlobalTaskListenerEventType(e))
	}
	return out
}

func sourceOf(l *state.GlobalListener) contract.GlobalListenerSource {
	if l.Configured {
		return contract.GlobalListenerSourceConfiguration
	}
	return contract.GlobalListenerSourceAPI
}

// listenerFields exposes the searchable fields as strings. Numbers are zero-padded so that they sort correctly.
var listenerFields = search.ListFields[*state.GlobalListener]{
	"id":             func(l *state.GlobalListener) string { return l.ID },
	"type":           func(l *state.GlobalListener) string { return l.Type },
	"retries":        func(l *state.GlobalListener) string { return zeroPad(l.Retries) },
	"priority":       func(l *state.GlobalListener) string { return zeroPad(l.Priority) },
	"afterNonGlobal": func(l *state.GlobalListener) string { return fmt.Sprint(l.After) },
	"source":         func(l *state.GlobalListener) string { return string(sourceOf(l)) },
	"eventTypes":     func(l *state.GlobalListener) string { return strings.Join(l.Events, search.ValueSeparator) },
}

func zeroPad(number any) string { return fmt.Sprintf("%010d", number) }

// stringifiedRequest converts a request's filter values to the string form of listenerFields.
type stringifiedRequest struct{ contract.SearchRequest }

// Conditions implements contract.SearchRequest.
func (r stringifiedRequest) Conditions() []contract.Condition {
	conditions := r.SearchRequest.Conditions()
	for i := range conditions {
		for k, v := range conditions[i].Values {
			switch v.Kind {
			case contract.Number:
				conditions[i].Values[k] = contract.Value{Kind: contract.Text, Text: zeroPad(v.Number)}
			case contract.Flag:
				conditions[i].Values[k] = contract.Value{Kind: contract.Text, Text: fmt.Sprint(v.Flag)}
			}
		}
	}
	return conditions
}
