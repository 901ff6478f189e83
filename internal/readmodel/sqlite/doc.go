// Package sqlite contains the parts of the read model that are specific to SQLite. It is the only package that imports
// the driver, and it knows none of the read model's tables.
//
//   - database.go opens, checks, copies and shrinks the database file, and classifies the driver's errors.
//   - schema.go reads the catalog and writes the schema version and the planner statistics.
//   - dialect.go generates the SQL fragments whose syntax differs between databases.
//   - like.go implements the API's $like operator.
//
// # Portable SQL
//
// The packages projection and search build each statement once. SQLite runs it unchanged, and package
// internal/postgres/readmodel translates the query fragments of dialect.go and four conventions: ? placeholders,
// ifnull, empty IN lists, and CROSS JOIN ... ON to fix the join order. Everything else must be valid in both databases:
//
//   - Conditions are not integers: write TRUE and FALSE, and count(*) FILTER (WHERE ...) instead of sum(...).
//   - Null-safe equality is IS NOT DISTINCT FROM, and a sort by a nullable value states where NULL goes.
//   - A subquery in FROM has an alias, and each selected column of a grouped query is grouped or aggregated.
//   - A parameter has the type of the value that it is compared with. Strings from users are always parameters.
package sqlite
