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

// withResourceCommands adds the resource subcommands generated from the API catalog, so that "tutti cancel
// process-instance KEY" works as well as "tutti cancel KEY". It creates missing parent commands.
func withResourceCommands(commands []commandSpec) []commandSpec {
	add := func(name string, subcommand commandSpec) {
		at := slices.IndexFunc(commands, func(v commandSpec) bool { return v.name() == name })
		if at < 0 {
			commands = append(commands, commandSpec{
				isResourceGroup: true,
				use:             name,
				short:           shortHelp[name],
				long:            longHelp[name],
				example:         exampleHelp[name],
				aliases:         commandAliases[name],
			})
			at = len(commands) - 1
		}
		commands[at].subcommands = append(commands[at].subcommands, subcommand)
	}
	for _, general := range crudVerbs {
		for _, r := range resources {
			if general.verb == "create" && r.name == "api-token" {
				add("create", createTokenCommand())
			} else if op := r.operation(general.operation); op != nil {
				add(general.verb, operationCommand(general.verb, r, op, nil, nil))
			} else if search := r.operation("search"); general.verb == "get" && search != nil &&
				hasField(search.Filter, r.keyField()) {
				add("get", getBySearchCommand(r, search))
			}
		}
	}
	for _, a := range actions {
		add(a.verb, operationCommand(a.verb, resourceNamed(a.resource), catalog.ByID(a.operation), a.positional, a.preset))
	}
	// These subcommands reuse their parent's implementation.
	for _, same := range []struct{ verb, resource string }{
		{"cancel", "process-instance"}, {"suspend", "process-instance"}, {"resume", "process-instance"},
		{"resolve", "incident"},
	} {
		v, r := commands[slices.IndexFunc(commands, func(v commandSpec) bool { return v.name() == same.verb })],
			resourceNamed(same.resource)
		v.use, v.aliases, v.subcommands = r.name+" [KEY…]", r.commandAliases(), nil
		add(same.verb, v)
	}
	for _, m := range slices.Concat(membershipCommands(), profileAliasCommands()) {
		add(m.parent, m.spec)
	}
	return commands
}

// Help texts and aliases of the generated parent commands, by name.
var (
	shortHelp = map[string]string{
		"list":      `List resources`,
		"create":    "Create a resource",
		"update":    "Update a resource",
		"delete":    "Delete a resource",
		"disable":   "Disable a user",
		"enable":    "Enable a disabled user",
		"correlate": "Correlate a message with an open subscription",
		"activate":  "Activate jobs and print them",
		"await":     "Start a process instance and wait for its result",
		"unassign":  "Remove a user task's assignee, a role or a membership",
		"add":       "Add a profile",
		"use":       "Set the current profile",
		"remove":    "Remove a profile",
	}
	longHelp = map[string]string{
		"list": `List resources. Each search filter of the API is available as a flag of the same name. A filter
accepts a single value or:

  a pattern          --processDefinitionId 'order-*'
  several values     --state ACTIVE,COMPLETED             (keys, IDs and states)
  excluded values    --state '!ACTIVE'                    (keys, IDs and states)
  a range            --startDate 2026-01-01..2026-02-01   (times and numbers)`,
	}
	exampleHelp = map[string]string{
		"list": "  tutti list pi --state ACTIVE --id order\n  tutti list users --fields username,email\n  tutti list " +
			"inc --creationTime 2026-01-01.. --json",
		"create": "  tutti create pi --id order --variables '{\"amount\": 5}'\n  tutti create group --groupId sales " +
			"--name Sales",
		"delete": "  tutti delete user ada",
	}
	commandAliases = map[string][]string{"list": {"search"}}
)

// usageLine returns the name of a resource followed by its arguments: "user-task USER-TASK-KEY".
func usageLine(r resource, arguments []string) string {
	use := r.name
	for _, argument := range arguments {
		use += " " + strings.ToUpper(strings.ReplaceAll(splitCamelCase(argument), " ", "-"))
	}
	return use
}

func hasField(list []catalog.Field, name string) bool {
	return slices.ContainsFunc(list, func(m catalog.Field) bool { return m.Name == name })
}

// operationCommand returns the subcommand for an API operation. Path parameters and the fields named in positional
// become arguments; all other fields become flags.
func operationCommand(
	name string, r resource, op *catalog.Operation, positional []string, preset map[string]any,
) commandSpec {
	if name == "list" {
		return listCommand(r, op)
	}
	var body fieldFlags
	fields, xml := "", false
	arguments := append(op.PathParams(), positional...)
	use := usageLine(r, arguments)
	idField := positionalIDField(name, r, op)
	if idField != "" {
		use += " [" + strings.ToUpper(strings.ReplaceAll(splitCamelCase(idField), " ", "-")) + "]"
	}
	takesVariables := hasField(op.Body, "variables")
	if takesVariables {
		use += " [NAME=VALUE…]"
	}
	xmlOperation := catalog.ByID(op.ID + "XML")
	return commandSpec{
		use: use, short: op.Summary, aliases: r.commandAliases(), printsKeys: name == "create" || name == "await",
		args: func(c *cobra.Command, args []string) error {
			maxArgs := len(arguments)
			if idField != "" {
				maxArgs++
			}
			if len(args) < len(arguments) || !takesVariables && len(args) > maxArgs {
				return cobra.ExactArgs(len(arguments))(c, args)
			}
			return nil
		},
		flags: func(f *pflag.FlagSet) {
			body.declare(f, slices.Concat(op.Query, slices.DeleteFunc(slices.Clone(op.Body), func(m catalog.Field) bool {
				return slices.Contains(positional, m.Name)
			})), r.keyField())
			if name == "get" {
				f.StringVar(&fields, "fields", "", "comma-separated fields to show")
			}
			if xmlOperation != nil {
				f.BoolVar(&xml, "xml", false, "print the model")
			}
		},
		run: func(ctx context.Context, s *session, args []string) error {
			if xml {
				op = xmlOperation
			}
			q, err := newRequest(s, op, &body, preset, args[:len(arguments)], positional)
			if err != nil {
				return err
			}
			rest := args[len(arguments):]
			if idField != "" && len(rest) > 0 && !isAssignment(rest[0]) {
				q.body[idField], rest = rest[0], rest[1:]
				if q.body["name"] == nil && slices.ContainsFunc(op.Body, func(m catalog.Field) bool {
					return m.Name == "name" && m.Required
				}) {
					q.body["name"] = q.body[idField]
				}
			}
			if takesVariables {
				err = q.mergeVariables(rest)
			}
			if err == nil {
				err = s.fillPassword(op, q.body)
			}
			if err != nil {
				return err
			}
			return sendAndPrint(ctx, s, q, name, r, fields)
		},
	}
}

// positionalIDField returns the ID field that a create command also accepts as an argument, such as groupId in "create
// group sales", or "" if there is none.
func positionalIDField(verb string, r resource, op *catalog.Operation) string {
	if verb != "create" && verb != "await" {
		return ""
	}
	for _, id := range []string{r.keyField(), "processDefinitionId"} {
		if hasField(op.Body, id) {
			return id
		}
	}
	return ""
}

// request is an API request built from arguments and flags.
type request struct {
	op   *catalog.Operation
	path string
	body map[string]any
}

func newRequest(
	s *session, op *catalog.Operation, given *fieldFlags, preset map[string]any, args, positional []string,
) (*request, error) {
	q := &request{op: op, path: op.Path, body: map[string]any{}}
	for name, value := range preset {
		q.body[name] = value
	}
	params := op.PathParams()
	for i, arg := range args {
		if i < len(params) {
			q.path = strings.Replace(q.path, "{"+params[i]+"}", url.PathEscape(arg), 1)
		} else {
			q.body[positional[i-len(params)]] = arg
		}
	}
	if err := given.addToBody(s, q.body); err != nil {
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

// mergeVariables applies NAME=VALUE arguments on top of --variables.
func (q *request) mergeVariables(positional []string) error {
	if len(positional) == 0 {
		return nil
	}
	all := map[string]json.RawMessage{}
	if given, ok := q.body["variables"].(json.RawMessage); ok {
		if err := json.Unmarshal(given, &all); err != nil {
			return usageErrorf("expected a JSON object in --variables, such as '{\"amount\": 5}', found %.60q", given)
		}
	}
	if err := parseAssignments(all, positional); err != nil {
		return err
	}
	q.body["variables"] = all
	return nil
}

// send executes the request and returns the response body.
func (q *request) send(ctx context.Context, s *session) (json.RawMessage, error) {
	if len(q.op.Body) == 0 && !q.op.Paged {
		return s.client.Call(ctx, q.op.Method, q.path, nil)
	}
	return s.client.Call(ctx, q.op.Method, q.path, q.body)
}

// sendAndPrint executes a request and prints the response in the selected output format.
func sendAndPrint(ctx context.Context, s *session, q *request, verb string, r resource, fields string) error {
	response, err := q.send(ctx, s)
	if err != nil {
		return err
	}
	key := ""
	if it := parseProperties(response); len(it) > 0 {
		key = formatProperty(it, r.keyField())
	}
	switch {
	case response == nil && s.json:
		return s.printJSON(struct{}{})
	case response == nil:
		return s.printOutcome(nil, "Done.")
	case !json.Valid(response): // model XML
		_, err = s.out.Write(append(response, '\n'))
		return err
	case s.quiet && key != "":
		_, err = fmt.Fprintln(s.out, key)
		return err
	case s.json || verb == "activate" && fields == "":
		return s.printJSON(response)
	}
	return s.printProperties(parseProperties(response), fields)
}

// getBySearchCommand returns a get subcommand for a resource that has only a search operation.
func getBySearchCommand(r resource, search *catalog.Operation) commandSpec {
	fields := ""
	return commandSpec{
		use:     r.name + " " + strings.ToUpper(strings.ReplaceAll(splitCamelCase(r.keyField()), " ", "-")),
		short:   "Get " + withArticle(splitCamelCase(camelCase(r.name))),
		aliases: r.commandAliases(),
		args:    cobra.ExactArgs(1),
		flags: func(f *pflag.FlagSet) {
			f.StringVar(&fields, "fields", "", "comma-separated fields to show")
		},
		run: func(ctx context.Context, s *session, args []string) error {
			items, _, err := searchPage(ctx, s, search, map[string]any{"filter": map[string]any{r.keyField(): args[0]}})
			switch {
			case err != nil:
				return err
			case len(items) == 0:
				return &displayError{fmt.Sprintf("%s %s not found", strings.ReplaceAll(r.name, "-", " "), args[0]),
					client.ErrNotFound}
			case s.json:
				return s.printJSON(items[0])
			}
			return s.printProperties(parseProperties(items[0]), fields)
		},
	}
}

func withArticle(noun string) string {
	if strings.ContainsRune("aeio", rune(noun[0])) {
		return "an " + noun
	}
	return "a " + noun
}
