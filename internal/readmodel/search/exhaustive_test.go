//go:build integration

package search

import "github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"

// isExhaustive makes the randomized tests run all their seeds instead of only the first.
var isExhaustive = !readmodeltest.IsSelected()
