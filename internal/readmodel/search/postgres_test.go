//go:build integration

package search

import "github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"

func init() {
	if readmodeltest.IsSelected() {
		openPostgres = readmodeltest.Open
	}
}
