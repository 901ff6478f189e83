package dataexport

import (
	"bufio"
	"context"
	"encoding/json"
	"encoding/xml"
	"io"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"
)

const xesHeader = xml.Header + `<log xes.version="1849-2016" xes.features="" xmlns="http://www.xes-standard.org/">
<extension name="Concept" prefix="concept" uri="http://www.xes-standard.org/concept.xesext"/>
<extension name="Time" prefix="time" uri="http://www.xes-standard.org/time.xesext"/>
<extension name="Lifecycle" prefix="lifecycle" uri="http://www.xes-standard.org/lifecycle.xesext"/>
<extension name="Organizational" prefix="org" uri="http://www.xes-standard.org/org.xesext"/>
`

// WriteXES writes the log as IEEE 1849 specifies: a trace per instance, and two events per activity that have the same
// concept:instance.
func (l EventLog) WriteXES(ctx context.Context, api API, w io.Writer) error {
	x := &xesWriter{out: bufio.NewWriterSize(w, 32<<10)}
	x.write(xesHeader)
	err := l.eachChunk(ctx, api, func(c chunk) error {
		variables := newGroupReader(processVariables(ctx, api, c.keys, l.Variables))
		defer variables.close()
		for _, i := range c.instances {
			x.beginTrace(i)
			err := variables.each(i.ProcessInstanceKey, func(v variable) error {
				value, err := v.fullValue(ctx, api)
				x.writeAttribute(xesType(value), "variable:"+v.Name, plainText(value))
				return err
			})
			if err != nil {
				return err
			}
			if err := c.activities.each(i.ProcessInstanceKey, x.startActivity); err != nil {
				return err
			}
			x.endTrace()
		}
		return x.out.Flush()
	})
	if err != nil {
		return err
	}
	x.write("</log>\n")
	return x.out.Flush()
}

// xesType returns the attribute type of a JSON value. Lists, objects and integers beyond 64 bits become strings.
func xesType(value json.RawMessage) string {
	text := string(value)
	if text == "true" || text == "false" {
		return "boolean"
	}
	if _, err := strconv.ParseInt(text, 10, 64); err == nil {
		return "int"
	}
	if _, err := strconv.ParseFloat(text, 64); err == nil && strings.ContainsAny(text, ".eE") {
		return "float"
	}
	return "string"
}

// xesWriter writes the events of a trace in the order of their times. Flush reports the first write error.
type xesWriter struct {
	out     *bufio.Writer
	running []activity // activities whose end event is not written yet, ordered by end
}

func (x *xesWriter) write(text string) { _, _ = x.out.WriteString(text) }

// writeAttribute omits an empty value.
func (x *xesWriter) writeAttribute(kind, key, value string) {
	if value == "" {
		return
	}
	x.write("<" + kind + ` key="`)
	xml.Escape(x.out, []byte(key))
	x.write(`" value="`)
	xml.Escape(x.out, []byte(value))
	x.write(`"/>`)
}

func (x *xesWriter) beginTrace(i instance) {
	x.write("<trace>")
	x.writeAttribute("string", "concept:name", i.ProcessInstanceKey)
	for n, value := range i.attributes() {
		x.writeAttribute("string", caseAttributes[n], value)
	}
}

func (x *xesWriter) startActivity(a activity) error {
	x.endActivities(x.countEndedBy(a.StartDate))
	x.writeEvent(a, "start", a.StartDate)
	x.running = slices.Insert(x.running, x.countEndedBy(a.EndDate), a)
	return nil
}

func (x *xesWriter) countEndedBy(t time.Time) int {
	return sort.Search(len(x.running), func(i int) bool { return x.running[i].EndDate.After(t) })
}

// endActivities writes the end events of the first count running activities.
func (x *xesWriter) endActivities(count int) {
	for _, a := range x.running[:count] {
		transition := "complete"
		if a.State == "TERMINATED" {
			transition = "ate_abort"
		}
		x.writeEvent(a, transition, a.EndDate)
	}
	x.running = x.running[count:]
}

func (x *xesWriter) writeEvent(a activity, transition string, at time.Time) {
	x.write("\n<event>")
	x.writeAttribute("string", "concept:name", a.name())
	x.writeAttribute("string", "concept:instance", a.ElementInstanceKey)
	x.writeAttribute("string", "lifecycle:transition", transition)
	x.writeAttribute("date", "time:timestamp", formatTime(at))
	x.writeAttribute("string", "org:resource", a.assignee)
	x.writeAttribute("string", "elementId", a.ElementID)
	x.writeAttribute("string", "elementType", a.Type)
	x.write("</event>")
}

func (x *xesWriter) endTrace() {
	x.endActivities(len(x.running))
	x.write("\n</trace>\n")
}
