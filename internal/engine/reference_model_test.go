package engine_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// referenceGenerator writes random processes in the language of the rule files. They share a few variables, messages,
// signals and codes, so that their parts interact. The variable z is often null, which raises incidents.
//
// The optional parts of a model are numbered. Omitting one does not change the others, so that a model can be shrunk.
type referenceGenerator struct {
	r          *rand.Rand
	omitted    map[int]bool
	parts, ids int
	lines      []string
	callable   []string // the processes written so far; "" if omitted, which makes a call invalid
	blocksLeft int
	nests      bool   // the model has many sub-processes and call activities
	favorite   string // a trigger that this model uses more often than the others
}

// referenceModel returns the lines of a model and the number of its optional parts. Its main process is p.
func referenceModel(seed uint64, omitted map[int]bool) (lines []string, parts int) {
	g := &referenceGenerator{r: rand.New(rand.NewPCG(seed, 1)), omitted: omitted}
	g.favorite = g.pick("timer", "message", "signal", "error", "escalation", "condition", "condition", "compensation")
	g.nests = g.oneIn(3)
	for _, id := range []string{"r", "q", "p"}[g.r.IntN(3):] {
		g.blocksLeft = 2
		if id == "p" {
			g.blocksLeft = 3 + g.r.IntN(6)
		}
		if !g.optional(func() {
			g.line("process %s%s%s", id, g.listeners("start", "end"), g.maybe(12, "on.cancel=c1", "on.cancel=c1,c2"))
			g.content(g.processStarts(), 0)
		}) {
			id = ""
		}
		g.callable = append(g.callable, id)
	}
	return g.lines, g.parts
}

func (g *referenceGenerator) id(prefix string) string {
	g.ids++
	return fmt.Sprint(prefix, g.ids)
}

func (g *referenceGenerator) pick(options ...string) string { return options[g.r.IntN(len(options))] }

func (g *referenceGenerator) oneIn(n int) bool { return g.r.IntN(n) == 0 }

func (g *referenceGenerator) line(format string, args ...any) {
	g.lines = append(g.lines, fmt.Sprintf(format, args...))
}

// optional writes a part of the model, and reports whether it is kept.
func (g *referenceGenerator) optional(write func()) bool {
	part, length := g.parts, len(g.lines)
	g.parts++
	if write(); g.omitted[part] {
		g.lines = g.lines[:length]
	}
	return !g.omitted[part]
}

// maybe returns one of the attributes in one of n cases.
func (g *referenceGenerator) maybe(n int, attributes ...string) (attribute string) {
	if g.oneIn(n) && g.optional(func() { attribute = " " + g.pick(attributes...) }) {
		return attribute
	}
	return ""
}

func (g *referenceGenerator) listeners(events ...string) (attributes string) {
	for _, event := range events {
		attributes += g.maybe(14, "on."+event+"="+event, "on."+event+"=first,second")
	}
	return attributes
}

func (g *referenceGenerator) inputs() string {
	return g.maybe(4, `in.x="=y"`, `in.y="=1"`, `in.x="=x" in.r="=x"`, `in.o.a="=x" in.o.b="=o.a"`, `in.k="='b'"`,
		`in.y="=assert(z, z != null)"`)
}

func (g *referenceGenerator) outputs() string {
	return g.maybe(4, `out.x="=y"`, `out.x="=1"`, `out.y="=x"`, `out.x="=x"`, `out.r="=x" out.y="=r"`, `out.o.c="=r"`,
		`out.y="=assert(z, z != null)"`)
}

func (g *referenceGenerator) condition() string {
	return g.pick("=x = 1", "=x > 0", "=y = 1", "=y = 2", "=x = y", "=x = 2 or y = 2")
}

func (g *referenceGenerator) multiInstance(canBeLarge bool) string {
	if !g.oneIn(4) {
		return ""
	}
	collection := g.pick("[1,2]", "[1,2]", "[2,0,1]", "[1]", "[]", "[x,y]", "if z = null then z else [z,z]")
	if canBeLarge && g.oneIn(50) {
		collection = "for i in 1..70 return 1"
	}
	attributes := fmt.Sprintf(` each="=%s"`, collection) + g.maybe(2, "as=item", "as=r") + g.maybe(3, "sequential") +
		g.maybe(1, `collect=all value="=r"`, `collect=all value="=x"`, `collect=all value="=loopCounter"`,
			`collect=all value="=[y, item]"`, `collect=all value="=assert(z, z != null)"`, "") +
		g.maybe(3, `until="=x = 1"`, `until="=numberOfCompletedInstances = 2"`, `until="=numberOfActiveInstances = 1"`,
			`until="=numberOfInstances = 2"`, `until="=z > 0"`) + g.listeners("beforeAll")
	if g.optional(func() {}) {
		return attributes
	}
	return ""
}

// withAttributes adds to a declaration the attributes that every activity can have.
func (g *referenceGenerator) withAttributes(declaration string) string {
	isTask := !strings.HasPrefix(declaration, "sub") && !strings.HasPrefix(declaration, "call")
	return declaration + g.inputs() + g.outputs() + g.listeners("start", "end") + g.multiInstance(isTask)
}

// processStarts writes the start events of a process and returns the element that follows them.
func (g *referenceGenerator) processStarts() string {
	start, merge := g.id("s"), g.id("g")
	g.line("start %s%s%s", start, g.outputs(), g.listeners("end"))
	if g.oneIn(4) && g.optional(func() {
		event := g.pick("message=m1", "message=m2", "signal=begin", "cycle=R2/PT20S", `when="=x = 1"`)
		g.line("%s -> exclusive %s", start, merge)
		g.line("start %s %s%s -> %s", g.id("s"), event, g.outputs(), merge)
	}) {
		return merge
	}
	return start
}

// content writes the flow of a scope and its event sub-processes.
func (g *referenceGenerator) content(from string, depth int) {
	g.end(g.sequence(from, depth, 3))
	g.eventSubProcesses(depth)
}

func (g *referenceGenerator) eventSubProcesses(depth int) {
	for used := map[string]bool{}; depth < 3 && g.oneIn(4); {
		if event := g.trigger(used, "timer", "message", "signal", "error", "escalation", "condition"); event != "" {
			g.optional(func() {
				start := g.id("s")
				g.line("eventsub %s%s%s%s {", g.id("x"), g.inputs(), g.outputs(), g.listeners("start", "end"))
				g.line("start %s %s%s%s", start, event, g.outputs(), g.listeners("end"))
				g.content(start, depth+2)
				g.line("}")
			})
		}
	}
}

// trigger returns the attributes of a boundary or start event, or "" if the scope already has such an event.
func (g *referenceGenerator) trigger(used map[string]bool, kinds ...string) string {
	kind := g.pick(kinds...)
	if strings.Contains(strings.Join(kinds, " "), g.favorite) && g.oneIn(2) {
		kind = g.favorite
	}
	event := g.event(kind)
	name, _, _ := strings.Cut(event, " key")
	if used[name] {
		return ""
	}
	used[name] = true
	switch {
	case kind == "error" || kind == "compensation" || g.oneIn(2):
		return event
	case kind == "timer" && g.oneIn(2):
		return "cycle=R3/PT10S non-interrupting"
	}
	return event + " non-interrupting"
}

func (g *referenceGenerator) event(kind string) string {
	switch kind {
	case "timer":
		return g.pick("timer=PT0S", "timer=PT10S", "timer=PT10S", "timer=PT25S", "date=2030-01-01T00:00:30Z")
	case "message":
		return g.pick("message=m1", "message=m2") + g.pick(` key="='a'"`, ` key="='a'"`, ` key="=k"`)
	case "signal":
		return g.pick("signal=s1", "signal=s2")
	case "error":
		return g.pick("error=E1", "error=E2", "catch-all")
	case "escalation":
		return g.pick("escalation=U1", "escalation=U2", "catch-all-escalations")
	case "condition":
		return fmt.Sprintf(`when="%s"`, g.pick(g.condition(), g.condition(), "=list contains(all, 1)")) +
			g.pick("", "", "", " changes=update", " changes=create")
	}
	return kind
}

// sequence writes up to length blocks and returns the last element.
func (g *referenceGenerator) sequence(from string, depth, length int) string {
	for n := 1 + g.r.IntN(length); n > 0; n-- {
		var exit string
		if g.optional(func() { exit = g.block(from, depth) }) {
			from = exit
		}
	}
	return from
}

// end ends a path, mostly with an end event.
func (g *referenceGenerator) end(from string) {
	kind := g.maybe(3, "terminate", "error=E1", "error=E2", "escalation=U1", "signal=s1", "compensation",
		"message=out type=send", `out.x="=1"`, "on.start=start", "escalation=U2 on.end=end", "terminate on.end=end")
	if g.oneIn(3) && (g.favorite == "error" || g.favorite == "escalation") {
		kind = g.maybe(1, map[string]string{"error": "error=E1", "escalation": "escalation=U1"}[g.favorite])
	}
	if !g.oneIn(4) {
		g.line("%s -> end %s%s", from, g.id("e"), kind)
	} else {
		g.line("%s -> task %s", from, g.id("t"))
	}
}

// block writes elements with one entry and one exit, and returns the exit.
func (g *referenceGenerator) block(from string, depth int) string {
	kinds := 20
	if g.blocksLeft--; g.blocksLeft < 0 || depth > 2 {
		kinds = 12
	}
	switch n := g.r.IntN(kinds); {
	case g.nests && depth < 3 && g.blocksLeft >= 0 && g.oneIn(2):
		if len(g.callable) > 0 && g.oneIn(2) {
			return g.activity(from+" -> ", g.call)
		}
		return g.subProcess(from, depth)
	case n < 8:
		return g.activity(from+" -> ", g.task)
	case n < 10:
		id, event := g.id("c"), g.event(g.pick("timer", "message", "signal", "condition"))
		g.line("%s -> catch %s %s%s%s", from, id, event, g.outputs(), g.listeners("start", "end"))
		return id
	case n < 12:
		return g.throw(from)
	case n < 15:
		return g.subProcess(from, depth)
	case n < 18:
		return g.branches(from, depth)
	case n < 19:
		return g.adHoc(from, depth)
	}
	merge, work, gateway, exit := g.id("g"), g.id("a"), g.id("g"), g.id("t")
	g.line("%s -> exclusive %s -> service %s", from, merge, work)
	g.line("%s -> exclusive %s -> [=x > 0] %s", g.sequence(work, depth+1, 2), gateway, merge)
	g.line("%s -> [default] task %s", gateway, exit)
	return exit
}

func (g *referenceGenerator) throw(from string) string {
	id := g.id("t")
	if g.oneIn(6) {
		g.line("%s -> throw %s link=%s", from, g.id("l"), id)
		g.line("catch %s link=%s", id, id)
		return id
	}
	event := g.pick("signal=s1", `signal=s2 in.x="=1"`, "escalation=U1", "escalation=U2", "compensation",
		"message=out type=send", `out.x="=2"`, `message=m3 publish=a ttl=PT10S in.y="=1"`)
	if g.favorite == "compensation" && g.oneIn(2) {
		event = "compensation"
	}
	if g.favorite == "escalation" && g.oneIn(2) {
		event = "escalation=U1"
	}
	g.line("%s -> throw %s %s%s", from, id, event, g.listeners("start", "end"))
	return id
}

func (g *referenceGenerator) call(id string) string {
	return "call " + id + " process=" + g.pick(g.callable...) + g.maybe(6, "no-parent") + g.maybe(4, "no-child")
}

// task returns the declaration of a task or call activity.
func (g *referenceGenerator) task(id string) string {
	switch n := g.r.IntN(12); {
	case n < 3 && len(g.callable) > 0:
		return g.call(id)
	case n < 7:
		return "service " + id
	case n < 9:
		declaration := "user " + id + g.maybe(3, "assignee=ann", `assignee="=k"`)
		for _, event := range []string{"creating", "assigning", "updating", "completing", "canceling"} {
			declaration += g.maybe(4, "when."+event+"="+event, "when."+event+"=first,second")
		}
		return declaration
	case n < 10:
		return fmt.Sprintf(`receive %s message=m3 key="=%s"`, id, g.pick("'a'", "k"))
	case n < 11:
		return fmt.Sprintf(`script %s expr="=%s" result=%s`, id, g.pick("1", "2", "y", "assert(z, z != null)"),
			g.pick("x", "y", "r"))
	}
	return g.pick("task ", "manual ") + id
}

// activity writes a task or call activity after the prefix, which is empty or leads to it.
func (g *referenceGenerator) activity(prefix string, declare func(id string) string) string {
	id := g.id("a")
	declaration := g.withAttributes(declare(id))
	g.line("%s%s", prefix, declaration)
	return g.boundaries(id, declaration, prefix != "")
}

func (g *referenceGenerator) subProcess(from string, depth int) string {
	id, start := g.id("u"), g.id("s")
	declaration := g.withAttributes("sub " + id)
	g.line("%s -> %s {", from, declaration)
	g.line("start %s%s", start, g.listeners("end"))
	g.content(start, depth+1)
	g.line("}")
	return g.boundaries(id, declaration, true)
}

// boundaries attaches events to an activity and returns the element after it, which their paths may rejoin.
func (g *referenceGenerator) boundaries(id, declaration string, canEnd bool) (exit string) {
	kinds := []string{"timer", "message", "signal", "error", "condition", "compensation"}
	switch kind, _, _ := strings.Cut(declaration, " "); kind {
	case "call":
		kinds = append(kinds, "error", "error", "escalation", "escalation")
	case "sub", "adhoc":
		kinds = append(kinds, "escalation")
	}
	exit = id
	if boundary := g.id("b"); strings.Contains(declaration, "=all ") && g.oneIn(3) {
		event := `when="=count(all[item != null]) = ` + g.pick("1", "2") + `"` + g.pick("", " non-interrupting")
		g.optional(func() { g.line("boundary %s on %s %s", boundary, id, event) })
	}
	for used := map[string]bool{}; g.r.IntN(5) < 2 || len(used) == 0 && len(kinds) > 6 && !g.oneIn(3); {
		event, boundary, merge := g.trigger(used, kinds...), g.id("b"), ""
		if event != "" && g.optional(func() { merge = g.boundary(boundary+" on "+id+" "+event, exit, canEnd) }) {
			exit = merge
		}
	}
	return exit
}

// boundary writes a boundary event and its path. It returns the element that replaces the activity's exit.
func (g *referenceGenerator) boundary(declaration, exit string, canEnd bool) string {
	last, _, _ := strings.Cut(declaration, " ")
	if strings.HasSuffix(declaration, "compensation") {
		handler := g.id("h")
		g.line("boundary %s handler=%s", declaration, handler)
		if start := g.id("s"); g.oneIn(5) {
			g.line("%s for-compensation {", g.withAttributes("sub "+handler))
			g.line("start %s -> %s", start, g.task(g.id("a")))
			g.line("}")
		} else {
			g.line("%s for-compensation", g.withAttributes(g.task(handler)))
		}
		if throw := g.id("t"); canEnd && g.oneIn(4) {
			g.line("%s -> throw %s undo=%s", exit, throw, strings.Fields(declaration)[2])
			return throw
		}
		return exit
	}
	g.line("boundary %s%s%s", declaration, g.outputs(), g.listeners("end"))
	if task := g.id("a"); g.oneIn(2) && g.optional(func() { g.line("%s -> %s", last, g.task(task)) }) {
		last = task
	}
	if g.oneIn(3) {
		merge := g.id("g")
		g.line("%s -> %s %s", exit, g.pick("exclusive", "inclusive"), merge)
		g.line("%s -> %s", last, merge)
		return merge
	}
	if canEnd {
		g.end(last)
	}
	return exit
}

// branches writes a split and a join, which is of another type in some cases.
func (g *referenceGenerator) branches(from string, depth int) string {
	kind := g.pick("exclusive", "parallel", "parallel", "inclusive", "inclusive", "eventgate")
	split, join, joinKind := g.id("g"), g.id("g"), strings.Replace(kind, "eventgate", "exclusive", 1)
	if g.oneIn(4) {
		joinKind = g.pick("exclusive", "parallel", "inclusive")
	}
	g.line("%s -> %s %s%s", from, kind, split, g.listeners("start"))
	g.line("%s %s%s", joinKind, join, g.listeners("start"))
	events := []string{`message=m1 key="='a'"`, `message=m2 key="=k"`, "signal=s1", "timer=PT10S", `when="=x = 1"`}
	g.r.Shuffle(len(events), func(i, j int) { events[i], events[j] = events[j], events[i] })
	for n := range 2 + g.r.IntN(2) {
		g.optional(func() {
			first := g.id("t")
			switch {
			case kind == "eventgate":
				g.line("%s -> catch %s %s%s%s", split, first, events[n], g.outputs(), g.listeners("start", "end"))
			case kind == "parallel":
				first = split
			case n == 0 && !g.oneIn(4):
				g.line("%s -> [default] task %s", split, first)
			default:
				g.line("%s -> [%s] task %s", split, g.pick(g.condition(), g.condition(), "=true", "=z > 0"), first)
			}
			if last := g.sequence(first, depth+1, 2); n > 0 && g.oneIn(5) {
				g.end(last)
			} else {
				g.line("%s -> %s", last, join)
			}
		})
	}
	return join
}

func (g *referenceGenerator) adHoc(from string, depth int) string {
	id := g.id("u")
	header := len(g.lines)
	g.line("")
	var activities []string
	for range 1 + g.r.IntN(2) {
		activities = append(activities, fmt.Sprint("a", g.ids+1))
		if last := g.activity("", g.task); g.oneIn(3) {
			g.optional(func() { g.line("%s -> %s", last, g.task(g.id("a"))) })
		}
	}
	g.eventSubProcesses(depth + 1)
	g.line("}")
	control := " type=agent"
	if !g.oneIn(3) {
		control = g.maybe(1, fmt.Sprintf(`active="=['%s']"`, strings.Join(activities, "','")),
			fmt.Sprintf(`active="=['%s', if z = null then 'none' else '%[1]s']"`, activities[0]), "") +
			g.maybe(2, `done="=x = 1"`, `done="=y > 0" keep`, `done="=z > 0"`)
	}
	declaration := "adhoc " + id + control + g.maybe(2, `gather=all result="=r"`, `gather=all result="=[x]"`) +
		g.inputs() + g.outputs() + g.listeners("start", "end") + g.maybe(10, `each="=[1,2]"`)
	g.lines[header] = fmt.Sprintf("%s -> %s {", from, declaration)
	return g.boundaries(id, declaration, true)
}
