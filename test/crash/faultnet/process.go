package faultnet

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// RegisterProcess attributes connections opened by pid to name. Call it after each restart. It requires Linux.
func (n *Network) RegisterProcess(name string, pid int) error {
	if _, err := socketInodes(pid); err != nil {
		return fmt.Errorf("connections can be told apart by process on Linux only: %w", err)
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	for old, of := range n.processes {
		if of == name {
			delete(n.processes, old)
		}
	}
	n.processes[pid] = name
	return nil
}

// clientName returns the name of the process that opened conn, or "".
func (n *Network) clientName(conn net.Conn) string {
	n.mu.Lock()
	processes := make(map[int]string, len(n.processes))
	for pid, name := range n.processes {
		processes[pid] = name
	}
	n.mu.Unlock()
	for pid, name := range processes {
		inode := inodeOf(pid, conn.RemoteAddr().(*net.TCPAddr).Port, conn.LocalAddr().(*net.TCPAddr).Port)
		if open, err := socketInodes(pid); err == nil && inode != "" && open[inode] {
			return name
		}
	}
	return ""
}

// socketInodes returns the inodes of a process's open sockets.
func socketInodes(pid int) (map[string]bool, error) {
	dir := filepath.Join("/proc", strconv.Itoa(pid), "fd")
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	open := map[string]bool{}
	for _, e := range entries {
		target, err := os.Readlink(filepath.Join(dir, e.Name()))
		if inode, ok := strings.CutPrefix(target, "socket:["); err == nil && ok {
			open[strings.TrimSuffix(inode, "]")] = true
		}
	}
	return open, nil
}

// inodeOf returns the inode of the socket between two ports in the network namespace of pid, or "".
func inodeOf(pid, local, remote int) string {
	for _, table := range []string{"tcp", "tcp6"} {
		file, err := os.Open(filepath.Join("/proc", strconv.Itoa(pid), "net", table))
		if err != nil {
			continue
		}
		lines := bufio.NewScanner(file)
		for lines.Scan() {
			// number, local address, remote address, state, queues, timer, retransmissions, user, timeout, inode
			f := strings.Fields(lines.Text())
			if len(f) > 9 && strings.HasSuffix(f[1], fmt.Sprintf(":%04X", local)) && strings.HasSuffix(f[2], fmt.Sprintf(":%04X",
				remote)) {
				_ = file.Close()
				return f[9]
			}
		}
		_ = file.Close()
	}
	return ""
}
