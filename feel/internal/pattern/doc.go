// Package pattern implements the java.util.regex dialect for FEEL's matches, replace, split and extract. Unlike package
// regexp, it supports lookaround, backreferences, possessive quantifiers and class intersections.
//
// Patterns compile to instructions for a backtracking machine with an explicit stack. The machine charges its steps to
// the caller's budget, so an expensive match ends at the same point on every computer. Patterns without backreferences,
// lookaround and atomic groups also memoize failures, which bounds their cost by input length times pattern size.
// docs/dependencies.md explains why no library is used.
//
// Canonical equivalence, Unicode case folding and grapheme clusters are not supported.
package pattern
