package pgtest

import (
	"errors"
	"os"
	"path/filepath"
)

func (s *Server) baseBackup(dir string) []string {
	return []string{"pg_basebackup", "-d", s.URL(), "-D", dir, "--checkpoint=fast", "--no-sync", "--no-manifest"}
}

// StartStandby starts an asynchronous streaming replica of s.
func (s *Server) StartStandby() *Server {
	s.t.Helper()
	return start(s.t, nil, append(s.baseBackup("data"), "--write-recovery-conf"))
}

// StartSynchronousStandby starts a replica for which all later commits of s wait.
func (s *Server) StartSynchronousStandby() *Server {
	s.t.Helper()
	standby := s.StartStandby()
	s.settings = append(s.settings, "synchronous_standby_names=*")
	standby.Stop()
	s.Restart()
	standby.Restart()
	Connect(s.t, s.URL()).Await("EXISTS (SELECT FROM pg_stat_replication WHERE sync_state = 'sync')")
	return standby
}

// Promote makes a running standby a primary.
func (s *Server) Promote() {
	s.t.Helper()
	check(s.t, s.runProgram("pg_ctl", "promote", "-D", "data"))
}

// BackUp takes the base backup for RecoverTo. The setting wal_keep_size must cover all later changes.
func (s *Server) BackUp() {
	s.t.Helper()
	check(s.t, s.runProgram(s.baseBackup("backup")...))
}

// RecoverTo kills the server and runs a point-in-time recovery to a point named with pg_create_restore_point.
func (s *Server) RecoverTo(restorePoint string) {
	s.t.Helper()
	s.Kill()
	data := filepath.Join(s.dir, "data")
	check(s.t, errors.Join(
		os.Rename(data, filepath.Join(s.dir, "old")),
		os.Rename(filepath.Join(s.dir, "backup"), data),
		os.WriteFile(filepath.Join(data, "recovery.signal"), nil, 0o644)))
	s.settings = append(s.settings,
		"restore_command=cp ../old/pg_wal/%f %p", "recovery_target_name="+restorePoint, "recovery_target_action=promote")
	s.Restart()
	Connect(s.t, s.URL()).Await("NOT pg_is_in_recovery()")
}
