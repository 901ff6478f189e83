package bench

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// clockTick is the unit of CPU time in /proc/PID/stat (USER_HZ is 100).
const clockTick = 10 * time.Millisecond

// usage is the resource usage of an operating system process.
type usage struct {
	cpu        time.Duration // cumulative user and system time
	written    int64         // cumulative bytes written to storage
	memory     int64         // resident bytes
	peakMemory int64
}

// readUsage reads /proc/PID. It returns false if pid is 0 or /proc is unavailable.
func readUsage(pid int) (usage, bool) {
	if pid == 0 {
		return usage{}, false
	}
	dir := filepath.Join("/proc", strconv.Itoa(pid))
	stat, err := os.ReadFile(filepath.Join(dir, "stat"))
	if err != nil {
		return usage{}, false
	}
	// The name of the process is in parentheses and may hold anything; count the fields after it.
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	if len(fields) < 13 {
		return usage{}, false
	}
	user, _ := strconv.ParseInt(fields[11], 10, 64)
	system, _ := strconv.ParseInt(fields[12], 10, 64)
	u := usage{cpu: time.Duration(user+system) * clockTick}
	u.written = readProcField(filepath.Join(dir, "io"), "write_bytes:")
	u.memory = readProcField(filepath.Join(dir, "status"), "VmRSS:") << 10
	u.peakMemory = readProcField(filepath.Join(dir, "status"), "VmHWM:") << 10
	return u, true
}

// readProcField returns the number after name in a /proc file, or 0 if it is missing.
func readProcField(path, name string) int64 {
	text, err := os.ReadFile(path)
	if err != nil {
		return 0
	}
	for line := range strings.Lines(string(text)) {
		if rest, ok := strings.CutPrefix(line, name); ok {
			if parts := strings.Fields(rest); len(parts) > 0 {
				n, _ := strconv.ParseInt(parts[0], 10, 64)
				return n
			}
		}
	}
	return 0
}

// checkPID returns an error if pid is set but cannot be measured.
func checkPID(pid int) error {
	if pid == 0 {
		return nil
	}
	if _, ok := readUsage(pid); !ok {
		return fmt.Errorf("there is no process %d to measure, or this machine has no /proc", pid)
	}
	return nil
}

// fileSystemType returns the type of dir's file system. Reports include it because tmpfs makes syncs free.
func fileSystemType(dir string) string {
	mounts, err := os.ReadFile("/proc/mounts")
	if err != nil {
		return ""
	}
	dir, err = filepath.Abs(dir)
	if err != nil {
		return ""
	}
	longest, kind := -1, ""
	for line := range strings.Lines(string(mounts)) {
		parts := strings.Fields(line)
		if len(parts) < 3 || len(parts[1]) < longest {
			continue
		}
		at := strings.TrimSuffix(parts[1], "/")
		if dir == at || strings.HasPrefix(dir, at+"/") {
			longest, kind = len(parts[1]), parts[2]
		}
	}
	return kind
}
