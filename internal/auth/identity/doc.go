// Package identity holds users, memberships and authorizations, and evaluates permissions.
//
// A Directory contains:
//   - users, with their password hashes;
//   - containers: groups, roles and tenants;
//   - mapping rules, which match claims of a token;
//   - memberships: groups contain users, clients and mapping rules; roles also contain groups; tenants also contain
//     roles;
//   - browser sessions, API tokens, disabled users and saved console views;
//   - authorizations, which grant an owner permissions on one resource id, on a task property, or on * (all). There are
//     no deny rules and no patterns.
//
// A Directory is immutable. With returns a copy that shares most of its memory with the original, so readers get a
// consistent snapshot without locking. Directory.Access derives one caller's permissions from it.
//
// Entries are stored as rows in each partition's state (see RowID and DecodeRow). This package does no I/O.
package identity
