// Command release makes everything that people install, from a clean checkout:
//
//	go run ./tools/release/cmd/release -out bin/release
//	go run ./tools/release/cmd/release -only linux_amd64 -changed
//
// It builds for one machine after the other, as each build takes all processors by itself.
package main

import (
	"context"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/tools/release"
)

func main() {
	out := flag.String("out", "bin/release", "the folder to write into; the files of an earlier release there are removed")
	only := flag.String("only", "", "targets, such as linux_amd64,linux_arm64; none: all")
	changed := flag.Bool("changed", false, "pack a checkout with changes, too")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx, *out, *only, *changed); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

// sums is the file with the checksums of all others.
const sums = "SHA256SUMS"

// making is a release on its way.
type making struct {
	release.Source
	out     string
	along   release.Along
	console []release.Module
	images  []*release.Image
	sums    []string
}

func run(ctx context.Context, out, only string, changed bool) (err error) {
	targets, err := chosen(only)
	if err != nil {
		return err
	}
	m := &making{out: out}
	if m.Source, err = release.Checkout(ctx, ".", changed); err != nil {
		return err
	}
	if err := prepare(out); err != nil {
		return err
	}
	if m.console, err = release.Scripts("."); err != nil {
		return err
	}
	// The binary of this machine comes first, as the others' completions are its own.
	here := release.Target{OS: runtime.GOOS, Arch: runtime.GOARCH}
	binary, err := m.Build(ctx, here)
	if err != nil {
		return err
	}
	if err := m.ask(ctx, here, binary); err != nil {
		return err
	}
	for _, t := range targets {
		if t != here {
			if binary, err = m.Build(ctx, t); err != nil {
				return err
			}
		}
		if err := m.pack(ctx, t, binary); err != nil {
			return fmt.Errorf("packing for %s: %w", t, err)
		}
	}
	return m.finish()
}

// prepare makes the folder, and takes an earlier release out of it, with the archives that were unpacked there. Whatever else lies there is somebody's.
func prepare(out string) error {
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	entries, err := os.ReadDir(out)
	for _, e := range entries {
		if name := e.Name(); name == sums || strings.HasPrefix(name, "tutti_") {
			err = errors.Join(err, os.RemoveAll(filepath.Join(out, name)))
		}
	}
	return err
}

func chosen(only string) ([]release.Target, error) {
	if only == "" {
		return release.Targets, nil
	}
	var out []release.Target
	for name := range strings.SplitSeq(only, ",") {
		at := slices.IndexFunc(release.Targets, func(t release.Target) bool { return t.String() == name })
		if at < 0 {
			return nil, fmt.Errorf("-only: expected some of %v, found %q", release.Targets, name)
		}
		out = append(out, release.Targets[at])
	}
	return out, nil
}

// ask starts the binary of this machine to learn what goes along with all.
func (m *making) ask(ctx context.Context, here release.Target, binary []byte) error {
	folder, err := os.MkdirTemp("", "tutti-release-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	program := filepath.Join(folder, here.Program())
	if err := os.WriteFile(program, binary, 0o755); err != nil {
		return err
	}
	m.along, err = m.Gather(ctx, program)
	return err
}

func (m *making) pack(ctx context.Context, t release.Target, binary []byte) error {
	folders, err := m.Folders(ctx) // anew for each, as building is what fetches the modules of a target
	if err != nil {
		return err
	}
	modules, err := release.Modules(binary, folders)
	if err != nil {
		return err
	}
	modules = append(modules, m.console...)
	name, notices := fmt.Sprintf("tutti_%s_%s", m.Version, t), release.Notices(modules)
	list, err := release.SBOM(m.Version, m.At, binary, modules)
	if err := m.write(name+".cdx.json", list, err); err != nil {
		return err
	}
	if t.OS == "windows" {
		packed, err := release.Zip(m.At, name, m.along.Archive(t, binary, notices))
		return m.write(name+".zip", packed, err)
	}
	packed, err := release.TarGz(m.At, name, m.along.Archive(t, binary, notices))
	if err := m.write(name+".tar.gz", packed, err); err != nil || t.OS != "linux" {
		return err
	}
	p := release.NewPackage(m.Source, t.Arch, m.along.Installed(binary, notices))
	packed, err = p.Deb()
	if err := m.write(name+".deb", packed, err); err != nil {
		return err
	}
	packed, err = p.RPM()
	if err := m.write(name+".rpm", packed, err); err != nil {
		return err
	}
	image := release.Container(m.Source, t.Arch, binary)
	m.images = append(m.images, image)
	packed, err = release.Images(m.At, "tutti", m.Version, image)
	return m.write(name+".image.tar", packed, err)
}

// finish writes what is made for all machines together.
func (m *making) finish() error {
	if len(m.images) > 1 {
		packed, err := release.Images(m.At, "tutti", m.Version, m.images...)
		if err := m.write(fmt.Sprintf("tutti_%s_linux.image.tar", m.Version), packed, err); err != nil {
			return err
		}
	}
	chart, err := m.Chart()
	if err := m.write(fmt.Sprintf("tutti_%s_helm.tgz", m.Version), chart, err); err != nil {
		return err
	}
	slices.SortFunc(m.sums, func(a, b string) int { return strings.Compare(a[64:], b[64:]) })
	return os.WriteFile(filepath.Join(m.out, sums), []byte(strings.Join(m.sums, "")), 0o644)
}

func (m *making) write(name string, data []byte, err error) error {
	if err != nil {
		return err
	}
	m.sums = append(m.sums, fmt.Sprintf("%x  %s\n", sha256.Sum256(data), name))
	fmt.Printf("%7.1f MB  %s\n", float64(len(data))/1e6, filepath.Join(m.out, name))
	return os.WriteFile(filepath.Join(m.out, name), data, 0o644)
}
