package clientcmd

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/cli/catalog"
)

// withResources gives the verbs their resources, so that "tutti cancel process-instance KEY" works beside "tutti cancel KEY", and adds the verbs that
// have nothing else.
func withResources(own []verb) []verb {
	add := func(name string, below verb) {
		at := slices.IndexFunc(own, func(v verb) bool { return v.name() == name })
		if at < 0 {
			own = append(own, verb{resources: true, use: name, short: shorts[name], long: longs[name], example: samples[name], aliases: verbAliases[name]})
			at = len(own) - 1
		}
		own[at].below = append(own[at].below, below)
	}
	for _, general := range generalVerbs {
		for _, r := range resources {
			if op := r.operation(general.operation); op != nil {
				add(general.verb, resourceVerb(general.verb, r, op, nil, nil))
			} else if search := r.operation("search"); general.verb == "get" && search != nil && hasMember(search.Filter, r.key()) {
				add("get", findVerb(r, search))
			}
		}
	}
	for _, a := range actions {
		add(a.verb, resourceVerb(a.verb, resourceNamed(a.resource), catalog.ByID(a.operation), a.words, a.preset))
	}
	for _, same := range []struct{ verb, resource string }{{"cancel", "process-instance"}, {"resolve", "incident"}} { // the verb's own way is to them
		v, r := own[slices.IndexFunc(own, func(v verb) bool { return v.name() == same.verb })], resourceNamed(same.resource)
		v.use, v.aliases, v.below = r.name+" KEY…", r.names(), nil
		add(same.verb, v)
	}
	for _, m := range slices.Concat(memberships(), profilesAsResource()) {
		add(m.verb, m.below)
	}
	return own
}

var (
	shorts = map[string]string{
		"list": "List what there is of a kind, with filters", "create": "Create a process instance, or somebody or something to log in with", "update": "Change something",
		"delete": "Delete something", "correlate": "Send a message that somebody must wait for", "activate": "Take jobs as a worker does, and print them",
		"await": "Start a process instance and wait for its end", "unassign": "Take a user task, a role or a membership from somebody",
		"add": "Add a profile", "use": "Choose a profile", "remove": "Forget a profile",
	}
	longs = map[string]string{"list": `List what there is of a kind. Each has the filters that the API has for it, as flags of the same names. A filter takes a value, a pattern
(--processDefinitionId 'order-*'), of keys, ids and states several (--state ACTIVE,COMPLETED) or all but some (--state '!ACTIVE'), and of times and
numbers a span (--startDate 2026-01-01..2026-02-01).`}
	samples = map[string]string{
		"list":   "  tutti list pi --state ACTIVE --id order\n  tutti list users --fields username,email\n  tutti list inc --creationTime 2026-01-01.. --json",
		"create": "  tutti create pi --id order --variables '{\"amount\": 5}'\n  tutti create group --groupId sales --name Sales",
		"delete": "  tutti delete user ada",
	}
	verbAliases = map[string][]string{"list": {"search"}}
)

func hasMember(list []catalog.Member, name string) bool {
	return slices.ContainsFunc(list, func(m catalog.Member) bool { return m.Name == name })
}

// resourceVerb is the command for one operation: the names in its path and some members are words, the others flags.
func resourceVerb(name string, r resource, op *catalog.Operation, words []string, preset map[string]any) verb {
	if name == "list" {
		return listVerb(r, op)
	}
	var body members
	fields, xml := "", false
	arguments := append(op.Params(), words...)
	use := r.name
	for _, argument := range arguments {
		use += " " + strings.ToUpper(strings.ReplaceAll(spaced(argument), " ", "-"))
	}
	own := ownID(name, r, op)
	if own != "" {
		use += " [" + strings.ToUpper(strings.ReplaceAll(spaced(own), " ", "-")) + "]"
	}
	free := hasMember(op.Body, "variables")
	if free {
		use += " [NAME=VALUE…]"
	}
	document := catalog.ByID(op.ID + "XML")
	return verb{
		use: use, short: op.Summary, aliases: r.names(), keys: name == "create" || name == "await",
		args: func(c *cobra.Command, args []string) error {
			most := len(arguments)
			if own != "" {
				most++
			}
			if len(args) < len(arguments) || !free && len(args) > most {
				return cobra.ExactArgs(len(arguments))(c, args)
			}
			return nil
		},
		flags: func(f *pflag.FlagSet) {
			body.declare(f, slices.Concat(op.Query, slices.DeleteFunc(slices.Clone(op.Body), func(m catalog.Member) bool { return slices.Contains(words, m.Name) })), r.key())
			if name == "get" {
				f.StringVar(&fields, "fields", "", "the members to show, separated by commas")
			}
			if document != nil {
				f.BoolVar(&xml, "xml", false, "print the model")
			}
		},
		do: func(ctx context.Context, s *session, args []string) error {
			if xml {
				op = document
			}
			q, err := newRequest(s, op, &body, preset, args[:len(arguments)], words)
			if err != nil {
				return err
			}
			rest := args[len(arguments):]
			if own != "" && len(rest) > 0 && !isVariable(rest[0]) {
				q.body[own], rest = rest[0], rest[1:]
				if q.body["name"] == nil && slices.ContainsFunc(op.Body, func(m catalog.Member) bool { return m.Name == "name" && m.Required }) {
					q.body["name"] = q.body[own]
				}
			}
			if free {
				err = q.variables(rest)
			}
			if err == nil {
				err = s.fillPassword(op, q.body)
			}
			if err != nil {
				return err
			}
			return answered(ctx, s, q, name, r, fields)
		},
	}
}

// ownID is what names a thing that is created, and may stand as a word: the group in "create group sales", the process in "create pi order".
func ownID(verb string, r resource, op *catalog.Operation) string {
	if verb != "create" && verb != "await" {
		return ""
	}
	for _, id := range []string{r.key(), "processDefinitionId"} {
		if hasMember(op.Body, id) {
			return id
		}
	}
	return ""
}

// request is a request as it is put together of words and flags.
type request struct {
	op   *catalog.Operation
	path string
	body map[string]any
}

func newRequest(s *session, op *catalog.Operation, given *members, preset map[string]any, args, words []string) (*request, error) {
	q := &request{op: op, path: op.Path, body: map[string]any{}}
	for name, value := range preset {
		q.body[name] = value
	}
	params := op.Params()
	for i, arg := range args {
		if i < len(params) {
			q.path = strings.Replace(q.path, "{"+params[i]+"}", url.PathEscape(arg), 1)
		} else {
			q.body[words[i-len(params)]] = arg
		}
	}
	if err := given.given(s, q.body); err != nil {
		return nil, err
	}
	query := url.Values{}
	for _, m := range op.Query {
		if value, ok := q.body[m.Name]; ok {
			query.Set(m.Name, fmt.Sprint(value))
			delete(q.body, m.Name)
		}
	}
	if len(query) > 0 {
		q.path += "?" + query.Encode()
	}
	return q, nil
}

// variables puts words such as amount=5 over the variables that a flag gave.
func (q *request) variables(words []string) error {
	if len(words) == 0 {
		return nil
	}
	all := map[string]json.RawMessage{}
	if given, ok := q.body["variables"].(json.RawMessage); ok {
		if err := json.Unmarshal(given, &all); err != nil {
			return misused("expected a JSON object in --variables, such as '{\"amount\": 5}', found %.60q", given)
		}
	}
	if err := addWords(all, words); err != nil {
		return err
	}
	q.body["variables"] = all
	return nil
}

// send sends it. What takes no body gets none.
func (q *request) send(ctx context.Context, s *session) (json.RawMessage, error) {
	if len(q.op.Body) == 0 && !q.op.Paged {
		return s.client.Call(ctx, q.op.Method, q.path, nil)
	}
	return s.client.Call(ctx, q.op.Method, q.path, q.body)
}

// answered sends a request and shows what came back.
func answered(ctx context.Context, s *session, q *request, verb string, r resource, fields string) error {
	answer, err := q.send(ctx, s)
	if err != nil {
		return err
	}
	key := ""
	if it := membersOf(answer); len(it) > 0 {
		key = valueText(it, r.key())
	}
	switch {
	case answer == nil && s.json:
		return s.print(struct{}{})
	case answer == nil:
		return s.done(nil, "Done.")
	case !json.Valid(answer): // a model
		_, err = s.out.Write(append(answer, '\n'))
		return err
	case s.quiet && key != "":
		_, err = fmt.Fprintln(s.out, key)
		return err
	case s.json || verb == "activate" && fields == "":
		return s.print(answer)
	}
	return s.describe(membersOf(answer), fields)
}

// findVerb gets one of what the API can search and not get.
func findVerb(r resource, search *catalog.Operation) verb {
	fields := ""
	return verb{
		use: r.name + " " + strings.ToUpper(strings.ReplaceAll(spaced(r.key()), " ", "-")), short: "Get " + article(spaced(camel(r.name))), aliases: r.names(), args: cobra.ExactArgs(1),
		flags: func(f *pflag.FlagSet) {
			f.StringVar(&fields, "fields", "", "the members to show, separated by commas")
		},
		do: func(ctx context.Context, s *session, args []string) error {
			items, _, err := page(ctx, s, search, map[string]any{"filter": map[string]any{r.key(): args[0]}})
			switch {
			case err != nil:
				return err
			case len(items) == 0:
				return &told{fmt.Sprintf("there is no %s %s", strings.ReplaceAll(r.name, "-", " "), args[0]), client.ErrNotFound}
			case s.json:
				return s.print(items[0])
			}
			return s.describe(membersOf(items[0]), fields)
		},
	}
}

func article(noun string) string {
	if strings.ContainsRune("aeio", rune(noun[0])) {
		return "an " + noun
	}
	return "a " + noun
}
