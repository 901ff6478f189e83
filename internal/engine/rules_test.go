package engine_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
)

// TestDocumentedRules checks the rules of Camunda's documentation against hand-written expectations, which the -rewrite
// flag does not change. testdata/rules/README.md describes the format.
func TestDocumentedRules(t *testing.T) {
	files, err := filepath.Glob("testdata/rules/*.rules")
	if err != nil || len(files) == 0 {
		t.Fatalf("no rule files: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".rules"), func(t *testing.T) {
			for _, rule := range parseRules(t, file) {
				t.Run(rule.title, func(t *testing.T) {
					rule.run(t, 1, 0)
					t.Run("thresholds of 1", func(t *testing.T) { rule.run(t, 1, 1) })
					t.Run("thresholds of 2", func(t *testing.T) { rule.run(t, 1, 2) })
					t.Run("three partitions", func(t *testing.T) { rule.run(t, 3, 0) })
				})
			}
		})
	}
}

type documentedRule struct {
	title string
	steps []ruleStep
}

// ruleStep is a scenario command and the assertions about its outcome.
type ruleStep struct {
	position, command, input string
	assertions               []string
}

func parseRules(t *testing.T, file string) (rules []*documentedRule) {
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	isInModel := false
	for i, line := range strings.Split(string(content), "\n") {
		line = strings.TrimSpace(line)
		position := fmt.Sprintf("%s:%d", file, i+1)
		switch {
		case line == "" || line[0] == '#':
		case strings.HasPrefix(line, "rule "):
			rules = append(rules, &documentedRule{title: line[len("rule "):]})
		case len(rules) == 0:
			t.Fatalf("%s: expected 'rule', found %q", position, line)
		default:
			rules[len(rules)-1].addLine(position, line, isInModel)
		}
		isInModel = strings.HasPrefix(line, "|")
	}
	return rules
}

func (r *documentedRule) addLine(position, line string, isInModel bool) {
	if model, ok := strings.CutPrefix(line, "| "); ok {
		if !isInModel {
			r.steps = append(r.steps, ruleStep{position: position, command: "deploy"})
		}
		r.steps[len(r.steps)-1].input += expandModelLine(model) + "\n"
		return
	}
	command, assertions, hasAssertions := strings.Cut(line, "=> ")
	if command != "" {
		step := ruleStep{position: position, command: command}
		if i := strings.IndexByte(command, '{'); i >= 0 {
			step.command, step.input = command[:i], strings.TrimSpace(command[i:])
		}
		r.steps = append(r.steps, step)
	}
	if hasAssertions {
		step := &r.steps[len(r.steps)-1]
		step.assertions = append(step.assertions, strings.Split(assertions, "; ")...)
	}
}

var (
	serviceShorthand  = regexp.MustCompile(`\bservice (\w+)`)
	decisionShorthand = regexp.MustCompile(`^decision (\w+) tag=(\w+) (.*)`)
)

// expandModelLine translates the shorthands of rule files to the model language of the scenarios.
func expandModelLine(line string) string {
	line = serviceShorthand.ReplaceAllString(strings.ReplaceAll(line, "'", `\"`), "$0 type=$1")
	return decisionShorthand.ReplaceAllString(line, `--- $1.dmn
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="drg" name="drg" namespace="n"
 xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"><decision id="$1" name="$1">
<extensionElements><zeebe:versionTag value="$2"/></extensionElements>
<literalExpression id="l"><text>$3</text></literalExpression></decision></definitions>`)
}

func (r *documentedRule) run(t *testing.T, partitions int32, threshold int) {
	if len(r.steps) == 0 || len(r.steps[len(r.steps)-1].assertions) == 0 {
		t.Fatal("a rule must end with an assertion")
	}
	s := &scenario{}
	s.reset(partitions)
	if threshold > 0 {
		tuning := s.partition(1).engine.Tuning()
		merges := tuning.OutputMerges // the rules read output collections from the records, which would lag
		tuning.SetThresholds(threshold)
		tuning.OutputMerges = merges
	}
	s.duplicate = partitions > 1
	for _, step := range r.steps {
		name, args, err := datadriven.ParseLine(step.command)
		if err != nil {
			t.Fatalf("%s: %v", step.position, err)
		}
		s.line = step.position
		output := s.run(t, &datadriven.TestData{Pos: step.position, Cmd: name, CmdArgs: args, Input: step.input})
		if err := s.checkAssertions(step.assertions, output); err != nil {
			t.Fatalf("%s: %s: %v\n%s", step.position, step.command, err, output)
		}
	}
	s.end(t)
}
