package management

import (
	"context"
	"io"
	"net/http"
)

// Backup writes all data as a tar archive. An error before the first write is reported to the client.
type Backup func(context.Context, io.Writer) error

// registerBackupRoute registers the endpoint that streams a backup. Cross-origin requests are rejected because backups
// are expensive.
func registerBackupRoute(mux *http.ServeMux, backup Backup) {
	mux.Handle("POST /actuator/backup",
		http.NewCrossOriginProtection().Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			out := &archiveWriter{ResponseWriter: w}
			err := backup(r.Context(), out)
			switch {
			case err == nil:
			case out.begun: // abort, so that the truncated archive does not look complete
				panic(http.ErrAbortHandler)
			default:
				writeJSON(w, http.StatusServiceUnavailable, map[string]string{"error": err.Error()})
			}
		})))
}

// archiveWriter sets the content type on the first write.
type archiveWriter struct {
	http.ResponseWriter
	begun bool
}

func (a *archiveWriter) Write(p []byte) (int, error) {
	if !a.begun {
		a.begun = true
		a.Header().Set("Content-Type", "application/x-tar")
	}
	return a.ResponseWriter.Write(p)
}
