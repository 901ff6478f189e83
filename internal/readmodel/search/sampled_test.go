//go:build !integration

package search

// isExhaustive makes the randomized tests run all their seeds instead of only the first.
const isExhaustive = false
