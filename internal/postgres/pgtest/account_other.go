//go:build !unix

package pgtest

import (
	"errors"
	"syscall"
)

func assignAccount(string) (*syscall.SysProcAttr, error) {
	return nil, errors.New("tests can start PostgreSQL only on Unix: set TUTTI_TEST_DATABASE to the URL of a server")
}
