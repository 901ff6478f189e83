// Package document stores uploaded documents in a local directory. Process variables hold only references to them.
//
// A document consists of a content file and a .json metadata file. Both are named after a hash of the document id, so
// ids are never used as paths. A document exists exactly when its metadata file does: that file is written last and
// removed first. Open deletes files that a crash left without their counterpart.
//
// An upload is first written to a Draft, a synced temporary file. Draft.Commit turns it into a document. Expired
// documents are invisible immediately, and Expire deletes their files.
package document
