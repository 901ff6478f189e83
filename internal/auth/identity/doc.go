// Package identity knows who may do what.
//
// A Directory holds everything that the cluster was told of people and programs:
//
//   - users, whom the cluster keeps with the hash of their password;
//   - groups, roles and tenants, which have members;
//   - mapping rules, which say what a claim of a token stands for;
//   - memberships: a user, client or mapping rule is in a group; these and groups have a role; these, groups and roles are in a tenant;
//   - sessions: somebody logged in by a browser;
//   - authorizations: an owner may do something with a resource. There is no deny and no pattern: an id, a property, or * for all.
//
// A Directory never changes. With returns a new one that shares nearly all with the old, so whoever holds one sees one moment, without
// a lock, and a change counts for whoever asks next. The rows of a Directory lie in the partitions' state (Entry, Read); the package
// itself does no I/O and knows no clock.
//
// An Access is what follows for one caller: whether it may do something with a resource, and with which.
package identity
