package connector

import (
	"encoding/json"
	"errors"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
)

// An outcome decides what becomes of a job, by the headers of its element.
type outcome struct {
	job      *client.Job
	headers  map[string]string
	response feel.Value // null: there is none
	err      error      // what went wrong; an answer that is an error is a *fault
	d        *disclosure
	limit    int64 // bytes of variables that the cluster takes at once
}

// settle says what becomes of the job, in variables that the cluster takes: else it would be given back for ever.
func (o *outcome) settle() (client.Object, error) {
	variables, err := o.decide()
	room := o.limit - 4<<10 // for what stands around variables
	var thrown *client.BPMNError
	var failure *client.JobFailure
	switch {
	case errors.As(err, &thrown) && int64(len(thrown.Variables.Raw())) > room:
		return variables, o.fail(mistakef("the variables of the error %s are more than fit into a request (tutti.max-body-size)", thrown.Code), feel.Null)
	case errors.As(err, &failure) && int64(len(failure.Variables.Raw())) > room:
		failure.Variables = client.Object{}
	case int64(len(variables.Raw())) > room:
		return client.Object{}, o.fail(mistakef("the result has %d bytes, more than fit into a request (tutti.max-body-size): choose with a result expression what the process needs",
			len(variables.Raw())), feel.Null)
	}
	return variables, err
}

func (o *outcome) decide() (client.Object, error) {
	result, err := feel.NewContext(), o.err
	if err == nil {
		result, err = o.result()
	}
	verdict, failure := mapped("error expression", o.headers["errorExpression"], o.told(result, err))
	if failure != nil {
		return client.Object{}, o.fail(mistake{failure}, feel.Null)
	}
	variables, message := entry(verdict, "variables"), o.d.hide(plain(entry(verdict, "message", "errorMessage")))
	switch plain(entry(verdict, "errorType")) {
	case thrownError:
		if code := plain(entry(verdict, "code", "errorCode")); code != "" {
			return client.Object{}, &client.BPMNError{Code: code, Message: message, Variables: object(variables)}
		}
	case failedJob:
		retries, _ := entry(verdict, "retries").Int64()
		return client.Object{}, &client.JobFailure{Err: errors.New(message), Retries: client.Some(int(max(retries, 0))),
			BackOff: span(entry(verdict, "retryBackoff", "timeout")), Variables: object(variables)}
	case ignoredError:
		return object(variables), nil
	}
	if err != nil {
		return client.Object{}, o.fail(err, o.shown(err))
	}
	return object(result), nil
}

// result makes the variables that the job is completed with.
func (o *outcome) result() (feel.Value, error) {
	out := feel.NewContext()
	if name := o.headers["resultVariable"]; name != "" {
		out = out.With(name, o.response)
	}
	more, err := mapped("result expression", o.headers["resultExpression"], feel.VariablesOf(o.response.With("response", o.response)))
	if err != nil {
		return out, mistake{err}
	}
	for name, value := range more.Entries() {
		out = out.With(name, value)
	}
	return out, nil
}

// told is what the error expression sees: the answer and its parts, the result, the job, and the error if there is one.
func (o *outcome) told(result feel.Value, err error) feel.Variables {
	vars := result
	for name, value := range o.response.Entries() {
		vars = vars.With(name, value)
	}
	vars = vars.With("response", o.response).With("job", feel.NewContext(feel.Entry{Key: "retries", Value: feel.Int(int64(o.job.Retries))}))
	if err != nil {
		vars = vars.With("error", o.shown(err))
	}
	return feel.VariablesOf(vars)
}

// shown is an error as expressions and people see it, without secrets.
func (o *outcome) shown(err error) feel.Value {
	out := feel.NewContext(feel.Entry{Key: "message", Value: feel.String(o.d.hide(err.Error()))})
	var f *fault
	if errors.As(err, &f) {
		out = out.With("code", feel.String(f.code)).With("variables", feel.NewContext(feel.Entry{Key: "response", Value: mapTexts(f.response, o.d.hide)}))
	}
	return out
}

// fail fails the job: with one retry less, or for good when another try would not help. The error is left at the element.
func (o *outcome) fail(err error, shown feel.Value) error {
	f := &client.JobFailure{Err: errors.New(o.d.hide(err.Error())), BackOff: span(feel.String(o.headers["retryBackoff"]))}
	if m := (mistake{}); errors.As(err, &m) {
		f.Retries, f.BackOff = client.Some(0), 0
	}
	if !shown.IsNull() {
		f.Variables = object(feel.NewContext(feel.Entry{Key: "error", Value: shown}))
	}
	return f
}

// object is a context as variables.
func object(v feel.Value) client.Object {
	if v.Kind() != feel.KindContext {
		return client.Object{}
	}
	return client.Vars(json.RawMessage(v.AppendJSON(nil)))
}
