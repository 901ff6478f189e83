// Package disk keeps a store going while its disk is full.
//
// A Room watches how much space the disk of a folder has. It knows three states: there is space; space is short, and only work that is
// under way should go on, as that is what makes space again; there is none, and nothing can be written. It keeps a file that takes up
// space and is given up when others have taken the rest, so that the middle state is reached in any case.
//
// FS makes a write that finds no space wait until there is some, instead of failing: a store that was refused one write of its log can
// never be trusted again before it is opened anew, while one that waited goes on as if nothing had happened.
//
// Where the folder itself is taken away there is nothing to wait for, and the process ends with a sentence (gone.go).
package disk
