// Package readmodel stores the read model in PostgreSQL. It implements projection.Backend; the projection and the query
// builder are the same as for SQLite.
//
//   - schema.go derives the DDL from projection.Tables, and reporting.go adds the views for reporting tools.
//   - dialect.go, pattern.go and values.go translate statements, $like patterns and values.
//   - driver.go is a database/sql driver that applies these translations and pipelines statements.
//   - backend.go runs write transactions, with one upsert per table.
//   - transfer.go copies a read model from and to a data directory.
//
// All settings and locks are local to a transaction and no statement is prepared by name, so connection poolers work in
// transaction mode, and every statement is planned for its actual parameters.
package readmodel
