// Package document keeps files that processes work with. Variables hold references to them; the engine never sees their content.
//
// A document is two files in the folder of the Store: its content, and beside it, ending in .json, what is known of it. Both are named after a
// digest of the document's id, so that an id is never a path. What is known is put in place last and removed first: a document is there when its
// .json is, and what a crash left without one is cleared away at the next opening.
//
// Content comes in as a Draft, a temporary file that is hashed on its way and synced to the disk. Only Keep makes a document of it, so whoever
// takes several together has read all of them before the first is there. A document that has expired is found by nobody from that moment on, and its
// files go when Expire comes by.
//
// Where several nodes have the same documents, which there are is decided elsewhere. There a content is staged first, and Place makes a document of it
// once that is decided; so nothing of Keep, Open, Delete and Expire is used there.
package document
