package management

import (
	"context"
	"io"
	"net/http"
)

// A Backup writes all data as an archive. An error before the first byte says why there is none.
type Backup func(context.Context, io.Writer) error

// backupRoute answers with the archive. A page in a browser cannot ask for one: it takes time and space.
func backupRoute(mux *http.ServeMux, backup Backup) {
	mux.Handle("POST /actuator/backup", http.NewCrossOriginProtection().Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		out := &archive{ResponseWriter: w}
		err := backup(r.Context(), out)
		switch {
		case err == nil:
		case out.begun: // an answer that ends as it should would look whole
			panic(http.ErrAbortHandler)
		default:
			writeJSON(w, http.StatusServiceUnavailable, map[string]string{"error": err.Error()})
		}
	})))
}

// archive says what it is with its first byte.
type archive struct {
	http.ResponseWriter
	begun bool
}

func (a *archive) Write(p []byte) (int, error) {
	if !a.begun {
		a.begun = true
		a.Header().Set("Content-Type", "application/x-tar")
	}
	return a.ResponseWriter.Write(p)
}
