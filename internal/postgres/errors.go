package postgres

import (
	"context"
	"errors"
	"io"
	"net"

	"github.com/jackc/pgx/v5/pgconn"
)

// SQLSTATE codes. codeSessionEnded is raised by schema.sql.
const (
	codeSessionEnded  = "TU001"
	codeReadOnly      = "25006"
	codeDeadlock      = "40P01"
	codeLockTimeout   = "55P03"
	codeUnknownSchema = "3F000"
)

// diagnoses completes the sentence "the database …" by SQLSTATE.
var diagnoses = map[string]string{
	codeReadOnly:    "is read-only; connect to the primary, or make it writable",
	"28000":         "rejects the login; check the user and pg_hba.conf",
	"28P01":         "rejects the login; check the user and password",
	"3D000":         "does not exist; create it with CREATE DATABASE",
	"42501":         "denies a permission; make Tutti's user the owner of the database",
	"53100":         "is full; free or add disk space",
	"53300":         "has no free connection; raise max_connections or use a pooler",
	codeDeadlock:    "has ended a deadlock with another transaction, such as an upgrade; try again",
	codeLockTimeout: "is locked by another transaction; try again when it has ended",
	"57P01":         "has closed the connection",
	"57P03":         "is starting or stopping",
}

func diagnose(err error) string {
	switch {
	case diagnoses[codeOf(err)] != "":
		return diagnoses[codeOf(err)]
	case errors.Is(err, context.DeadlineExceeded):
		return "did not respond in time"
	case errors.As(err, new(*pgconn.ConnectError)), errors.As(err, new(net.Error)), errors.Is(err, io.ErrUnexpectedEOF):
		return "is unreachable; check that it runs and accepts connections"
	}
	return "cannot be used"
}

// codeOf returns the SQLSTATE of an error that the server reported, and "" for any other.
func codeOf(err error) string {
	if failure, ok := errors.AsType[*pgconn.PgError](err); ok {
		return failure.Code
	}
	return ""
}

// isLockConflict reports whether a transaction failed because another one held a lock.
func isLockConflict(err error) bool {
	return codeOf(err) == codeLockTimeout || codeOf(err) == codeDeadlock
}
