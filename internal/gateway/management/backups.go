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

// registerStoredBackupRoutes registers Camunda 8's backup endpoints. Camunda 8 backs up runtime state and history
// separately under one ID; here either endpoint backs up both.
func registerStoredBackupRoutes(mux *http.ServeMux, repository *backup.Repository) {
	for path, part := range map[string]backup.Part{
		"backupRuntime": backup.Runtime,
		"backups":       backup.Runtime,
		"backupHistory": backup.History,
	} {
		b := backupEndpoints{repository, part, "/actuator/" + path}
		sameOrigin := http.NewCrossOriginProtection() // keeps other sites from filling the disk
		mux.Handle("POST "+b.path, sameOrigin.Handler(b.handler(b.create)))
		mux.Handle("DELETE "+b.path+"/{id}", sameOrigin.Handler(b.handler(b.remove)))
		mux.Handle("GET "+b.path, b.handler(b.list))
		mux.Handle("GET "+b.path+"/{id}", b.handler(b.get))
	}
	b := backupEndpoints{repository, backup.Runtime, "/actuator/backupRuntime"}
	mux.Handle("GET "+b.path+"/state", b.handler(b.state))
}

// BackupMetrics registers a gauge with the start time of the latest completed backup.
func BackupMetrics(registry prometheus.Registerer, repository *backup.Repository) {
	registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "tutti_last_backup_timestamp_seconds",
		Help: "Unix time at which the latest completed backup in the backup directory started, or 0 if there is none.",
	}, func() float64 {
		if at := repository.Newest(); !at.IsZero() {
			return float64(at.Unix())
		}
		return 0
	}))
}

// backupEndpoints serves the runtime or the history backup API.
type backupEndpoints struct {
	repository *backup.Repository // nil if no backup directory is configured
	part       backup.Part
	path       string
}

var (
	errNoBackupDir = errors.New("no backup directory is configured: set tutti.backup.dir (--backup-dir), or download a " +
		"backup with POST /actuator/backup")
	errInvalidBackupID = errors.New("expected a backupId, a whole number greater than 0")
)

// handler adapts an endpoint function to an http.Handler.
func (b backupEndpoints) handler(do func(*http.Request) (int, any, error)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if b.repository == nil {
			writeJSON(w, b.unconfiguredStatus(r), map[string]string{"message": errNoBackupDir.Error()})
			return
		}
		status, body, err := do(r)
		switch {
		case err != nil:
			writeJSON(w, b.errorStatus(err), map[string]string{"message": err.Error()})
		case body == nil:
			w.WriteHeader(status)
		default:
			writeJSON(w, status, body)
		}
	})
}

// unconfiguredStatus returns the status that Camunda 8 uses when no backup store is configured.
func (b backupEndpoints) unconfiguredStatus(r *http.Request) int {
	if b.part == backup.History && r.Method != http.MethodPost {
		return http.StatusNotFound
	}
	return http.StatusBadRequest
}

func (b backupEndpoints) errorStatus(err error) int {
	switch {
	case errors.Is(err, backup.ErrNotFound):
		return http.StatusNotFound
	case errors.Is(err, backup.ErrIDConflict) && b.part == backup.Runtime:
		return http.StatusConflict
	case errors.Is(err, backup.ErrIDConflict), errors.Is(err, errInvalidBackupID):
		return http.StatusBadRequest
	case errors.Is(err, backup.ErrBusy):
		return http.StatusServiceUnavailable
	}
	return http.StatusInternalServerError
}

func (b backupEndpoints) create(r *http.Request) (int, any, error) {
	id, err := requestedID(r)
	if err != nil {
		return 0, nil, err
	}
	if id == 0 && b.part == backup.History {
		return 0, nil, errInvalidBackupID
	}
	if id, err = b.repository.Begin(b.part, id); err != nil {
		return 0, nil, err
	}
	if b.part == backup.History {
		return http.StatusOK, map[string]any{"scheduledSnapshots": []string{backup.Info{ID: id}.File()}}, nil
	}
	return http.StatusAccepted, map[string]any{
		"backupId": id,
		"message":  fmt.Sprintf("Backup %d has started. Check its state with GET %s/%d.", id, b.path, id),
	}, nil
}

// requestedID reads the backup ID, a number or a string, from the body. It returns 0 if the ID is omitted.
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
		return 0, fmt.Errorf("%w: %w", errInvalidBackupID, err)
	}
	if body.BackupID == nil {
		return 0, nil
	}
	return parseBackupID(fmt.Sprint(body.BackupID))
}

func parseBackupID(text string) (int64, error) {
	id, err := strconv.ParseInt(text, 10, 64)
	if err != nil || id <= 0 {
		return 0, fmt.Errorf("%w, found %q", errInvalidBackupID, text)
	}
	return id, nil
}

func (b backupEndpoints) remove(r *http.Request) (int, any, error) {
	id, err := parseBackupID(r.PathValue("id"))
	if err == nil {
		err = b.repository.Delete(b.part, id)
	}
	if errors.Is(err, backup.ErrNotFound) && b.part == backup.Runtime { // Camunda 8 also ignores unknown IDs
		err = nil
	}
	return http.StatusNoContent, nil, err
}

func (b backupEndpoints) list(*http.Request) (int, any, error) {
	return http.StatusOK, b.toResponses(b.repository.List(b.part), ""), nil
}

// get returns one backup or, for an ID such as "17*", all backups with that prefix.
func (b backupEndpoints) get(r *http.Request) (int, any, error) {
	if prefix, many := strings.CutSuffix(r.PathValue("id"), "*"); many {
		return http.StatusOK, b.toResponses(b.repository.List(b.part), prefix), nil
	}
	id, err := parseBackupID(r.PathValue("id"))
	if err != nil {
		return 0, nil, err
	}
	found, err := b.repository.Get(b.part, id)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, b.toResponses([]backup.Info{found}, "")[0], nil
}

// state returns the latest completed backup for each partition. Ranges are always empty, because backups are snapshots.
func (b backupEndpoints) state(*http.Request) (int, any, error) {
	states := []any{}
	i := b.repository.State()
	for n := int32(1); n <= i.Partitions; n++ {
		states = append(states, map[string]any{
			"checkpointId":        i.ID,
			"partitionId":         n,
			"checkpointType":      i.Kind(),
			"checkpointTimestamp": i.CreatedAt,
		})
	}
	return http.StatusOK, map[string]any{"checkpointStates": states, "backupStates": states, "ranges": []any{}}, nil
}

// backupResponse describes a backup, with details per partition (runtime) or per snapshot (history).
type backupResponse struct {
	ID      int64        `json:"backupId"`
	State   backup.State `json:"state"`
	Reason  *string      `json:"failureReason"`
	Details []any        `json:"details"`
}

// toResponses converts the backups whose ID starts with prefix.
func (b backupEndpoints) toResponses(list []backup.Info, prefix string) []backupResponse {
	responses := []backupResponse{}
	for _, i := range list {
		if !strings.HasPrefix(strconv.FormatInt(i.ID, 10), prefix) {
			continue
		}
		a := backupResponse{ID: i.ID, State: i.State, Details: partitionDetails(i)}
		if i.Reason != "" {
			a.Reason = &i.Reason
		}
		if b.part == backup.History {
			a.Details = []any{snapshotDetail(i)}
		}
		responses = append(responses, a)
	}
	return responses
}

// partitionDetail is the status of one partition in a runtime backup response.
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

// partitionDetails returns the details of a runtime backup response, one per partition.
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

// snapshotDetail returns the only detail of a history backup response.
func snapshotDetail(i backup.Info) any {
	state, failures := string(i.State), []string{}
	if i.State == backup.Completed {
		state = "SUCCESS"
	}
	if i.Reason != "" {
		failures = append(failures, i.Reason)
	}
	return map[string]any{
		"snapshotName": i.File(),
		"state":        state,
		"startTime":    i.CreatedAt.Format("2006-01-02T15:04:05.000-0700"),
		"failures":     failures,
	}
}
