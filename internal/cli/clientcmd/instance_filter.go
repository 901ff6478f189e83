package clientcmd

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

// filterFlags holds the flags that select process instances. ps, count and all batch actions share them.
type filterFlags struct{ conditions []filterCondition }

type filterCondition struct{ flag, value string }

func (ff *filterFlags) declare(f *pflag.FlagSet) {
	add := func(flag string) func(string) error {
		return func(value string) error {
			ff.conditions = append(ff.conditions, filterCondition{flag, value})
			return nil
		}
	}
	for flag, usage := range map[string]string{
		"process":     "process `ID`",
		"version":     "process version `NUMBER`",
		"state":       "`STATES` among active, suspended, completed and terminated",
		"element":     "`ID` of an active element",
		"error":       "`TEXT` in the error message of an incident",
		"business-id": "business `ID`, or a pattern such as 'ORD-*'",
		"tenant":      "tenant `ID`",
		"tag":         "`TAG` of the instance (repeatable)",
		"var":         "variable, as `NAME=VALUE` or NAME!=VALUE (repeatable)",
		"started":     "`RANGE` of start times, such as 2026-01-01..2026-02-01, or ..7d for over 7 days ago",
		"ended":       "`RANGE` of end times",
	} {
		f.Func(flag, "filter: "+usage, add(flag))
	}
	f.BoolFunc("incident", "filter: has an open incident", add("incident"))
}

// instanceFilter is an API filter with the parts that commands need to inspect.
type instanceFilter struct {
	client.ProcessInstanceFilter
	processID string
	errorText string
	states    []client.ProcessInstanceState
}

// parse validates the flags. processIDs holds the optional argument that is equivalent to --process.
func (ff *filterFlags) parse(ctx context.Context, s *session, processIDs ...string) (filter instanceFilter, err error) {
	now := s.now()
	conditions := slices.Clone(ff.conditions)
	for _, id := range processIDs {
		conditions = append(conditions, filterCondition{"process", id})
	}
	seen := map[string]bool{}
	for _, c := range conditions {
		if c.value == "" { // usually an unset shell variable, which must not widen the selection
			return filter, usageErrorf("--%s: expected a value, found an empty string", c.flag)
		}
		if seen[c.flag] && c.flag != "var" && c.flag != "tag" {
			return filter, usageErrorf("--%s can be given only once", c.flag)
		}
		seen[c.flag] = true
		if err := filter.add(c, now); err != nil {
			return filter, usageErrorf("--%s: %v, found %q", c.flag, err, c.value)
		}
	}
	if filter.errorText != "" {
		filter.ErrorMessage, err = s.containsText(ctx, filter.errorText)
	}
	return filter, err
}

// parseForListing is like parse, but excludes finished instances unless all, --state or --ended is set.
func (ff *filterFlags) parseForListing(
	ctx context.Context, s *session, all bool, processIDs []string,
) (instanceFilter, error) {
	filter, err := ff.parse(ctx, s, processIDs...)
	if !all && filter.State.IsZero() && filter.EndDate.IsZero() {
		filter.EndDate = runningInstances.EndDate
	}
	return filter, err
}

var likeEscaper = strings.NewReplacer(`\`, `\\`, `*`, `\*`, `?`, `\?`)

// containsText returns a filter for a substring. It ignores case unless the server is Camunda 8, which would take the
// prefix "(?i)" literally.
func (s *session) containsText(ctx context.Context, text string) (client.Filter[string], error) {
	pattern := "*" + likeEscaper.Replace(text) + "*"
	if !s.dryRun {
		topology, err := s.client.GetTopology(ctx)
		if err != nil || !strings.Contains(topology.GatewayVersion, "+tutti") {
			return client.Like(pattern), err
		}
	}
	return client.Like("(?i)" + pattern), nil
}

func (f *instanceFilter) add(c filterCondition, now time.Time) (err error) {
	switch c.flag {
	case "process":
		f.processID, f.ProcessDefinitionID = c.value, client.Eq(c.value)
	case "version":
		version, err := strconv.Atoi(c.value)
		if err != nil || version < 1 {
			return errors.New("expected a positive number")
		}
		f.ProcessDefinitionVersion = client.Eq(version)
	case "state":
		return f.addStates(c.value)
	case "element":
		f.ElementID, f.ElementInstanceState = client.Eq(c.value), client.Eq(client.ElementInstanceActive)
	case "incident":
		hasIncident, err := strconv.ParseBool(c.value)
		if err != nil {
			return errors.New("expected true or false")
		}
		f.HasIncident = client.Some(hasIncident)
	case "error":
		f.errorText = c.value
	case "business-id":
		if f.BusinessID = client.Eq(c.value); strings.ContainsAny(c.value, "*?") {
			f.BusinessID = client.Like(c.value)
		}
	case "tenant":
		f.TenantID = client.Eq(c.value)
	case "tag":
		f.Tags = append(f.Tags, c.value)
	case "var":
		return f.addVariable(c.value)
	case "started":
		f.StartDate, err = parseTimeRange(c.value, now)
	case "ended":
		f.EndDate, err = parseTimeRange(c.value, now)
	}
	return err
}

var statesByName = map[string]client.ProcessInstanceState{
	"active": client.ProcessInstanceActive, "suspended": client.ProcessInstanceSuspended,
	"completed": client.ProcessInstanceCompleted, "terminated": client.ProcessInstanceTerminated,
	"canceled": client.ProcessInstanceTerminated,
}

func (f *instanceFilter) addStates(names string) error {
	for name := range strings.SplitSeq(strings.ToLower(names), ",") {
		state, ok := statesByName[name]
		if !ok {
			return errors.New("expected active, suspended, completed or terminated (or the flag --incident)")
		}
		f.states = append(f.states, state)
	}
	f.State = client.In(f.states...)
	return nil
}

// addVariable adds NAME=VALUE or NAME!=VALUE. An unquoted value such as 10115 stands for the number and the string.
func (f *instanceFilter) addVariable(condition string) error {
	name, value, ok := strings.Cut(condition, "=")
	name, isNegated := strings.CutSuffix(name, "!")
	if !ok || name == "" || value == "" || value[0] == '=' || strings.ContainsAny(name, "<>") ||
		name != strings.TrimSpace(name) {
		return errors.New("expected NAME=VALUE or NAME!=VALUE")
	}
	var values []string
	if json.Valid([]byte(value)) {
		values = append(values, value)
	}
	if len(values) == 0 || value[0] != '"' {
		var quoted strings.Builder
		encoder := json.NewEncoder(&quoted)
		encoder.SetEscapeHTML(false)
		if err := encoder.Encode(value); err != nil {
			return err
		}
		values = append(values, strings.TrimSpace(quoted.String()))
	}
	matches := client.In(values...)
	if isNegated {
		matches = client.NotIn(values...)
	}
	f.Variables = append(f.Variables, client.VariableValueFilterProperty{Name: name, Value: matches})
	return nil
}

// parseTimeRange parses the inclusive range FROM..TO, in which one bound may be empty.
func parseTimeRange(text string, now time.Time) (filter client.Filter[time.Time], err error) {
	fromText, toText, isRange := strings.Cut(text, "..")
	from, hasFrom := parseTimeBound(fromText, now)
	to, hasTo := parseTimeBound(toText, now)
	switch {
	case !isRange, !hasFrom && !hasTo, !hasFrom && fromText != "", !hasTo && toText != "":
		return filter, errors.New("expected a range such as 2026-01-01..2026-02-01, 12h.. or ..7d")
	case hasFrom && hasTo && from.After(to):
		return filter, errors.New("expected the earlier time first")
	}
	if hasFrom {
		filter = client.AtLeast(from)
	}
	if hasTo {
		filter = filter.And(client.AtMost(to))
	}
	return filter, nil
}

// parseTimeBound parses a date, an RFC 3339 time, or an age such as 90m or 7d.
func parseTimeBound(text string, now time.Time) (time.Time, bool) {
	for _, layout := range []string{time.DateOnly, time.RFC3339} {
		if at, err := time.Parse(layout, text); err == nil {
			return at, true
		}
	}
	now = now.UTC().Truncate(time.Millisecond)
	if number, ok := strings.CutSuffix(text, "d"); ok {
		days, err := strconv.ParseUint(number, 10, 16)
		return now.AddDate(0, 0, -int(days)), err == nil
	}
	age, err := time.ParseDuration(text)
	return now.Add(-age), err == nil && age >= 0
}

// searchFirstInstance returns at most one matching instance, and the total.
func (s *session) searchFirstInstance(
	ctx context.Context, filter client.ProcessInstanceFilter,
) (*client.ProcessInstanceSearchQueryResult, error) {
	return s.client.SearchProcessInstances(ctx, client.ProcessInstanceSearchQuery{Filter: filter, Page: client.Limit(1)})
}
