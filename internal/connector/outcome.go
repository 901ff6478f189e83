package connector

import (
	"encoding/json"
	"errors"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
)

// outcome converts a response or error into a job result, as specified by the element's task headers.
type outcome struct {
	job      *client.Job
	headers  map[string]string
	response feel.Value // null if the request failed
	err      error      // a *statusError for an error status
	secrets  *secretResolver
	limit    int64 // the API's request size limit in bytes
}

// jobResult returns the job's variables or error. It fails the job if they exceed the request size limit, because the
// job would otherwise time out and be retried forever.
func (o *outcome) jobResult() (client.Object, error) {
	variables, err := o.applyExpressions()
	limit := o.limit - 4<<10 // leave space for the rest of the request
	var thrown *client.BPMNError
	var failure *client.JobFailure
	switch {
	case errors.As(err, &thrown) && int64(len(thrown.Variables.Raw())) > limit:
		return variables, o.fail(modelErrorf(
			"the variables of the error %s exceed the request size limit (tutti.max-body-size)", thrown.Code), feel.Null)
	case errors.As(err, &failure) && int64(len(failure.Variables.Raw())) > limit:
		failure.Variables = client.Object{}
	case int64(len(variables.Raw())) > limit:
		return client.Object{}, o.fail(modelErrorf("the result has %d bytes and exceeds the request size limit "+
			"(tutti.max-body-size): select fewer values with a result expression",
			len(variables.Raw())), feel.Null)
	}
	return variables, err
}

// applyExpressions evaluates the result and error expressions and returns the job's variables or error.
func (o *outcome) applyExpressions() (client.Object, error) {
	result, err := feel.NewContext(), o.err
	if err == nil {
		result, err = o.resultVariables()
	}
	verdict, failure := evaluateContext("error expression", o.headers["errorExpression"],
		o.errorExpressionScope(result, err))
	if failure != nil {
		return client.Object{}, o.fail(modelError{failure}, feel.Null)
	}
	variables, message := entry(verdict, "variables"),
		o.secrets.redact(toString(entry(verdict, "message", "errorMessage")))
	switch toString(entry(verdict, "errorType")) {
	case funcBPMNError:
		if code := toString(entry(verdict, "code", "errorCode")); code != "" {
			return client.Object{}, &client.BPMNError{Code: code, Message: message, Variables: toVariables(variables)}
		}
	case funcJobError:
		retries, _ := entry(verdict, "retries").Int64()
		return client.Object{}, &client.JobFailure{Err: errors.New(message), Retries: client.Some(int(max(retries, 0))),
			BackOff: toDuration(entry(verdict, "retryBackoff", "timeout")), Variables: toVariables(variables)}
	case funcIgnoreError:
		return toVariables(variables), nil
	}
	if err != nil {
		return client.Object{}, o.fail(err, o.errorValue(err))
	}
	return toVariables(result), nil
}

// resultVariables applies the resultVariable and resultExpression headers.
func (o *outcome) resultVariables() (feel.Value, error) {
	out := feel.NewContext()
	if name := o.headers["resultVariable"]; name != "" {
		out = out.With(name, o.response)
	}
	more, err := evaluateContext("result expression", o.headers["resultExpression"],
		feel.VariablesOf(o.response.With("response", o.response)))
	if err != nil {
		return out, modelError{err}
	}
	return mergeContexts(out, more), nil
}

// errorExpressionScope returns the variables of the error expression: the result, the response and its fields, the job
// and any error.
func (o *outcome) errorExpressionScope(result feel.Value, err error) feel.Variables {
	vars := result
	for name, value := range o.response.Entries() {
		vars = vars.With(name, value)
	}
	vars = vars.With("response", o.response).With("job",
		feel.NewContext(feel.Entry{Key: "retries", Value: feel.Int(int64(o.job.Retries))}))
	if err != nil {
		vars = vars.With("error", o.errorValue(err))
	}
	return feel.VariablesOf(vars)
}

// errorValue converts err into the redacted value of the variable "error".
func (o *outcome) errorValue(err error) feel.Value {
	out := feel.NewContext(feel.Entry{Key: "message", Value: feel.String(o.secrets.redact(err.Error()))})
	var f *statusError
	if errors.As(err, &f) {
		out = out.With("code", feel.String(f.code)).With("variables", feel.NewContext(feel.Entry{
			Key:   "response",
			Value: mapStrings(f.response, o.secrets.redact),
		}))
	}
	return out
}

// fail returns a job failure that sets the variable "error". A modelError uses up all retries.
func (o *outcome) fail(err error, errorValue feel.Value) error {
	f := &client.JobFailure{
		Err:     errors.New(o.secrets.redact(err.Error())),
		BackOff: toDuration(feel.String(o.headers["retryBackoff"])),
	}
	if m := (modelError{}); errors.As(err, &m) {
		f.Retries, f.BackOff = client.Some(0), 0
	}
	if !errorValue.IsNull() {
		f.Variables = toVariables(feel.NewContext(feel.Entry{Key: "error", Value: errorValue}))
	}
	return f
}

// toVariables converts a context. Other values give no variables.
func toVariables(v feel.Value) client.Object {
	if v.Kind() != feel.KindContext {
		return client.Object{}
	}
	return client.Vars(json.RawMessage(v.AppendJSON(nil)))
}
