package readmodel

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// fixedFragments translates the fragments without variable parts.
var fixedFragments = strings.NewReplacer(
	"ifnull(", "coalesce(",
	"CROSS JOIN ", "JOIN ",
	" NOT IN ()", " <> ALL('{}')",
	" IN ()", " = ANY('{}')",
	sqlite.InList, " = ANY(?)",
	sqlite.ListTable, "(SELECT n - 1 AS key, value FROM unnest(?) WITH ORDINALITY list(value, n))",
	sqlite.UsePrimaryKey, "",
	sqlite.Prefilter, " IS NOT NULL AND ? IS NOT NULL AND ",
	" GLOB ", " ~ ",
	sqlite.LikeFunction+"(", "textregexeq(",
)

// rewrite translates a fragment that contains names.
type rewrite struct {
	from *regexp.Regexp
	to   string
}

// fragment returns the rewrite of a fragment in which each NAME matches a name. to refers to them as $1 and $2.
func fragment(from, to string) rewrite {
	return rewrite{regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(from), "NAME", `([\w.]+)`)), to}
}

var rewrites = []rewrite{
	fragment("variable NAME"+sqlite.UseIndex(valueIndex), "variable_by_value $1"),
	fragment(sqlite.UseIndex("NAME"), ""),
	fragment(sqlite.IndexedText("NAME"), fmt.Sprintf("substr($1, 1, %d)", sqlite.IndexedTextLength)),
	fragment(sqlite.ObjectTable("NAME"), "object_entries($1)"),
	fragment(sqlite.AggregateIntegers("NAME"), "json_agg($1)"),
	fragment(sqlite.ArgMin("NAME", "NAME"), "(min(ARRAY[$1, $2]))[2]"),
	fragment(sqlite.Contains("NAME", "NAME"), "strpos($1, $2) > 0"),
	{regexp.MustCompile(` \` + sqlite.NoIndex + `([a-z(])`), " $1"},
	fragment("("+sqlite.NoIndex, "("),
}

// translate converts a statement in the portable SQL of package sqlite. Most hints are dropped, because PostgreSQL has
// statistics. Replacing text is safe, because statements contain no strings from users.
func translate(query string) string {
	for _, r := range rewrites {
		if prefix, _ := r.from.LiteralPrefix(); strings.Contains(query, prefix) {
			query = r.from.ReplaceAllString(query, r.to)
		}
	}
	var b strings.Builder
	for i, part := range strings.Split(fixedFragments.Replace(query), "?") {
		if i > 0 {
			b.WriteString("$" + strconv.Itoa(i))
		}
		b.WriteString(part)
	}
	return b.String()
}

// needsNestedLoops reports whether a statement fixes both an index and the join order. The query builder does that
// where it knows that few rows are read, which PostgreSQL cannot estimate.
func needsNestedLoops(query string) bool {
	return strings.Contains(query, sqlite.UseIndex("")) && strings.Contains(query, "CROSS JOIN ")
}

// forceNestedLoops returns the statement that disables or enables the other join methods within a transaction.
func forceNestedLoops(isForced bool) string {
	return fmt.Sprintf("SELECT set_config('enable_hashjoin', '%t', true), set_config('enable_mergejoin', '%[1]t', true)",
		!isForced)
}
