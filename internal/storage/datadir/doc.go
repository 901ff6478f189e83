// Package datadir knows a data folder from outside: whose it is, whether it is whole, how a backup becomes one, and how one of an older
// version is kept before a newer program changes it.
//
// A folder belongs to one process at a time (Take). What lies in it is read by the packages that write it; here is only what concerns all
// of it:
//
//	journal/, read.db, documents/   the data
//	format                          the forms that these have, as text: what a start looks at before it opens them
//	before-upgrade/                 the data as an older version left it
//	restore-under-way/              a backup that is being unpacked and looked through
//
// A backup becomes a data folder by renaming what was unpacked, the journal last. A folder without a journal is never opened, so a
// restore that is cut short leaves nothing that could be taken for whole, and the next one begins anew.
package datadir
