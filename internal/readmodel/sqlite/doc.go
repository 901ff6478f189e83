// Package sqlite contains the parts of the read model that are specific to SQLite. It is the only package that imports
// the driver, and it knows none of the read model's tables.
//
//   - database.go opens, checks, copies and shrinks the database file, and classifies the driver's errors.
//   - schema.go reads the catalog and writes the schema version and the planner statistics.
//   - dialect.go generates the SQL fragments whose syntax differs between databases.
//   - like.go implements the API's $like operator.
//
// A second database needs its own version of these functions. The SQL in the packages projection and search also
// relies on five conventions that it would have to translate: ? placeholders, ifnull, IS as null-safe equality,
// integers as booleans, and CROSS JOIN ... ON to fix the join order.
package sqlite
