package management

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/tutti-io/tutti/internal/storage/backup"
)

// shelfRoutes are the original's endpoints for backups, as operators' scripts call them. What runs and its history are backed up one by one
// there, under the same id; here a backup has both, whichever is asked for.
func shelfRoutes(mux *http.ServeMux, shelf *backup.Repository) {
	for path, part := range map[string]backup.Part{"backupRuntime": backup.Runtime, "backups": backup.Runtime, "backupHistory": backup.History} {
		b := backups{shelf, part, "/actuator/" + path}
		same := http.NewCrossOriginProtection() // a page in a browser cannot fill the disk
		mux.Handle("POST "+b.path, same.Handler(b.answer(b.begin)))
		mux.Handle("DELETE "+b.path+"/{id}", same.Handler(b.answer(b.remove)))
		mux.Handle("GET "+b.path, b.answer(b.list))
		mux.Handle("GET "+b.path+"/{id}", b.answer(b.get))
	}
	b := backups{shelf, backup.Runtime, "/actuator/backupRuntime"}
	mux.Handle("GET "+b.path+"/state", b.answer(b.newest))
	// The original forgets what it has exported, and scripts keep it from that during a backup. Here a backup sees to that itself. The answer is
	// a 200 that holds another status, as they expect it.
	for _, path := range []string{"pause", "resume"} {
		mux.HandleFunc("POST /actuator/exporting/"+path, func(w http.ResponseWriter, _ *http.Request) {
			writeJSON(w, http.StatusOK, map[string]any{"status": http.StatusNoContent, "body": nil, "contentType": nil})
		})
	}
}

// BackupMetrics tells when the newest backup was made that is whole: for an alarm when there was none for too long.
func BackupMetrics(registry prometheus.Registerer, shelf *backup.Repository) {
	registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "tutti_last_backup_timestamp_seconds",
		Help: "When the newest whole backup in the folder for backups was begun, in Unix time; 0: there is none.",
	}, func() float64 {
		if at := shelf.Newest(); !at.IsZero() {
			return float64(at.Unix())
		}
		return 0
	}))
}

type backups struct {
	shelf *backup.Repository // nil: no folder is configured
	part  backup.Part
	path  string
}

var (
	errNoFolder = errors.New("no folder for backups is configured: set tutti.backup.dir (--backup-dir); POST /actuator/backup answers with a backup all the same")
	errNoID     = errors.New("expected a backupId, a whole number greater than 0")
)

func (b backups) answer(do func(*http.Request) (int, any, error)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if b.shelf == nil {
			writeJSON(w, b.without(r), map[string]string{"message": errNoFolder.Error()})
			return
		}
		status, body, err := do(r)
		switch {
		case err != nil:
			writeJSON(w, b.status(err), map[string]string{"message": err.Error()})
		case body == nil:
			w.WriteHeader(status)
		default:
			writeJSON(w, status, body)
		}
	})
}

// without is how the original says that no place for backups is configured.
func (b backups) without(r *http.Request) int {
	if b.part == backup.History && r.Method != http.MethodPost {
		return http.StatusNotFound
	}
	return http.StatusBadRequest
}

func (b backups) status(err error) int {
	switch {
	case errors.Is(err, backup.ErrNotFound):
		return http.StatusNotFound
	case errors.Is(err, backup.ErrIDConflict) && b.part == backup.Runtime:
		return http.StatusConflict
	case errors.Is(err, backup.ErrIDConflict), errors.Is(err, errNoID):
		return http.StatusBadRequest
	case errors.Is(err, backup.ErrBusy):
		return http.StatusServiceUnavailable
	}
	return http.StatusInternalServerError
}

func (b backups) begin(r *http.Request) (int, any, error) {
	id, err := requestedID(r)
	if err != nil {
		return 0, nil, err
	}
	if id == 0 && b.part == backup.History {
		return 0, nil, errNoID
	}
	if id, err = b.shelf.Begin(b.part, id); err != nil {
		return 0, nil, err
	}
	if b.part == backup.History {
		return http.StatusOK, map[string]any{"scheduledSnapshots": []string{backup.Info{ID: id}.File()}}, nil
	}
	return http.StatusAccepted, map[string]any{"backupId": id, "message": fmt.Sprintf("The backup %d is being made: GET %s/%d tells when it is whole.", id, b.path, id)}, nil
}

// requestedID reads the body, in which the id may be a number or a text. Without one the shelf gives it.
func requestedID(r *http.Request) (int64, error) {
	text, err := io.ReadAll(io.LimitReader(r.Body, 1<<12))
	if err != nil || len(strings.TrimSpace(string(text))) == 0 {
		return 0, err
	}
	var body struct {
		BackupID any `json:"backupId"`
	}
	numbers := json.NewDecoder(strings.NewReader(string(text)))
	numbers.UseNumber()
	if err := numbers.Decode(&body); err != nil {
		return 0, fmt.Errorf("%w: %w", errNoID, err)
	}
	if body.BackupID == nil {
		return 0, nil
	}
	return parseID(fmt.Sprint(body.BackupID))
}

func parseID(text string) (int64, error) {
	id, err := strconv.ParseInt(text, 10, 64)
	if err != nil || id <= 0 {
		return 0, fmt.Errorf("%w, found %q", errNoID, text)
	}
	return id, nil
}

func (b backups) remove(r *http.Request) (int, any, error) {
	id, err := parseID(r.PathValue("id"))
	if err == nil {
		err = b.shelf.Delete(b.part, id)
	}
	if errors.Is(err, backup.ErrNotFound) && b.part == backup.Runtime { // the original does not say either
		err = nil
	}
	return http.StatusNoContent, nil, err
}

func (b backups) list(*http.Request) (int, any, error) {
	return http.StatusOK, b.show(b.shelf.List(b.part), ""), nil
}

// get answers with one backup, or for an id such as "17*" with all that begin so.
func (b backups) get(r *http.Request) (int, any, error) {
	if prefix, many := strings.CutSuffix(r.PathValue("id"), "*"); many {
		return http.StatusOK, b.show(b.shelf.List(b.part), prefix), nil
	}
	id, err := parseID(r.PathValue("id"))
	if err != nil {
		return 0, nil, err
	}
	found, err := b.shelf.Get(b.part, id)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, b.show([]backup.Info{found}, "")[0], nil
}

// newest tells of the last backup of each partition that is whole, by which operators see that backups are made. There are no ranges: each backup is of one
// moment.
func (b backups) newest(*http.Request) (int, any, error) {
	states := []any{}
	for _, i := range b.shelf.List(b.part) {
		if i.State != backup.Completed {
			continue
		}
		kind := "MANUAL_BACKUP"
		if i.Scheduled {
			kind = "SCHEDULED_BACKUP"
		}
		for n := int32(1); n <= i.Partitions; n++ {
			states = append(states, map[string]any{"checkpointId": i.ID, "partitionId": n, "checkpointType": kind, "checkpointTimestamp": i.CreatedAt})
		}
		break
	}
	return http.StatusOK, map[string]any{"checkpointStates": states, "backupStates": states, "ranges": []any{}}, nil
}

// A backupAnswer has details of partitions or, for the history, of snapshots.
type backupAnswer struct {
	ID      int64        `json:"backupId"`
	State   backup.State `json:"state"`
	Reason  *string      `json:"failureReason"`
	Details []any        `json:"details"`
}

func (b backups) show(list []backup.Info, prefix string) []backupAnswer {
	answers := []backupAnswer{}
	for _, i := range list {
		if !strings.HasPrefix(strconv.FormatInt(i.ID, 10), prefix) {
			continue
		}
		a := backupAnswer{ID: i.ID, State: i.State, Details: partitionDetails(i)}
		if i.Reason != "" {
			a.Reason = &i.Reason
		}
		if b.part == backup.History {
			a.Details = []any{snapshotDetail(i)}
		}
		answers = append(answers, a)
	}
	return answers
}

type partitionDetail struct {
	Partition int32        `json:"partitionId"`
	State     backup.State `json:"state"`
	Reason    string       `json:"failureReason,omitzero"`
	Created   time.Time    `json:"createdAt"`
	Updated   time.Time    `json:"lastUpdatedAt"`
	Snapshot  string       `json:"snapshotId"`
	Broker    int32        `json:"brokerId"`
	Version   string       `json:"brokerVersion"`
}

func partitionDetails(i backup.Info) (details []any) {
	state := i.State
	if state == backup.Incomplete {
		state = "DOES_NOT_EXIST"
	}
	for n := int32(1); n <= i.Partitions; n++ {
		details = append(details, partitionDetail{n, state, i.Reason, i.CreatedAt, i.UpdatedAt, i.File(), 0, i.Version})
	}
	return details
}

func snapshotDetail(i backup.Info) any {
	state, failures := string(i.State), []string{}
	if i.State == backup.Completed {
		state = "SUCCESS"
	}
	if i.Reason != "" {
		failures = append(failures, i.Reason)
	}
	return map[string]any{"snapshotName": i.File(), "state": state, "startTime": i.CreatedAt.Format("2006-01-02T15:04:05.000-0700"), "failures": failures}
}
