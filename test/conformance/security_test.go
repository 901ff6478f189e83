package conformance

import (
	"regexp"
	"strings"
	"testing"
)

var (
	goTestReference      = regexp.MustCompile("`(Test\\w+)`")
	browserTestReference = regexp.MustCompile("`([\\w/-]+\\.test\\.mjs): ([^`]+)`")
)

// tableRows returns the cells of the rows of a page's tables that have three columns, without headers.
func tableRows(page string) (rows [][]string) {
	for line := range strings.Lines(page) {
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		switch {
		case !strings.HasPrefix(line, "|") || len(cells) != 3:
		case cells[0] == "---":
			rows = rows[:len(rows)-1]
		default:
			rows = append(rows, cells)
		}
	}
	return rows
}

func TestSecurityTestsExist(t *testing.T) {
	tests := readTestNames(t)
	for _, row := range tableRows(readFile(t, moduleRoot+"/docs/security-tests.md")) {
		for reference := range strings.SplitSeq(strings.ReplaceAll(row[2], "`, `", "`\n`"), "\n") {
			exists := false
			if m := goTestReference.FindStringSubmatch(reference); m != nil {
				exists = tests[m[1]]
			} else if m := browserTestReference.FindStringSubmatch(reference); m != nil {
				exists = strings.Contains(readFile(t, moduleRoot+"/console/tests/"+m[1]), "test('"+m[2])
			}
			if !exists {
				t.Errorf("docs/security-tests.md: the test %s for %q does not exist", reference, row[1])
			}
		}
	}
}

func TestSecurityTestsCoverTheThreatModel(t *testing.T) {
	listed := map[[2]string]bool{}
	for _, row := range tableRows(readFile(t, moduleRoot+"/docs/security-tests.md")) {
		listed[[2]string{row[0], row[1]}] = true
	}
	actors := tableRows(readFile(t, moduleRoot+"/SECURITY.md"))
	if len(actors) == 0 {
		t.Fatal("found no table of actors in SECURITY.md")
	}
	for _, row := range actors {
		for clause := range strings.SplitSeq(row[2], "; ") {
			if !listed[[2]string{row[0], clause}] && !strings.HasPrefix(clause, "no restriction") {
				t.Errorf("docs/security-tests.md has no row for %q and %q", row[0], clause)
			}
		}
	}
}
