// Command release builds all release artifacts from a clean checkout. Run it in the tools directory:
//
//	go run ./release/cmd/release -only linux_amd64
//
// Targets are built one at a time, because each build uses all cores.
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
	out := flag.String("out", "../bin/release", "output directory; artifacts of an earlier release are removed")
	only := flag.String("only", "", "targets, such as linux_amd64,linux_arm64 (default all)")
	allowDirty := flag.Bool("allow-dirty", false, "allow uncommitted changes")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx, *out, *only, *allowDirty); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

// checksumFile lists the SHA-256 digests of all other artifacts.
const checksumFile = "SHA256SUMS"

// builder holds the state of a release build.
type builder struct {
	release.Source
	out       string
	extras    release.Extras
	console   []release.Module
	images    []*release.Image
	checksums []string
}

func run(ctx context.Context, out, only string, allowDirty bool) (err error) {
	targets, err := parseTargets(only)
	if err != nil {
		return err
	}
	b := &builder{out: out}
	if b.Source, err = release.InspectCheckout(ctx, "..", allowDirty); err != nil {
		return err
	}
	if err := prepareOutputDir(out); err != nil {
		return err
	}
	if b.console, err = release.ConsoleModules(".."); err != nil {
		return err
	}
	// The host binary generates the completion scripts for all targets.
	host := release.Target{OS: runtime.GOOS, Arch: runtime.GOARCH}
	hostBinary, err := b.Build(ctx, host)
	if err != nil {
		return err
	}
	if err := b.collectExtras(ctx, host, hostBinary); err != nil {
		return err
	}
	for _, t := range targets {
		binary := hostBinary
		if t != host {
			if binary, err = b.Build(ctx, t); err != nil {
				return err
			}
		}
		if err := b.writeTargetArtifacts(ctx, t, binary); err != nil {
			return fmt.Errorf("packing for %s: %w", t, err)
		}
	}
	return b.writeSharedArtifacts()
}

// prepareOutputDir creates out and removes the artifacts of an earlier release from it. Other files are kept.
func prepareOutputDir(out string) error {
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	entries, err := os.ReadDir(out)
	for _, e := range entries {
		if name := e.Name(); name == checksumFile || strings.HasPrefix(name, "tutti_") {
			err = errors.Join(err, os.RemoveAll(filepath.Join(out, name)))
		}
	}
	return err
}

func parseTargets(only string) ([]release.Target, error) {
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

// collectExtras sets b.extras, which requires running the host binary.
func (b *builder) collectExtras(ctx context.Context, host release.Target, binary []byte) error {
	dir, err := os.MkdirTemp("", "tutti-release-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	program := filepath.Join(dir, host.BinaryName())
	if err := os.WriteFile(program, binary, 0o755); err != nil {
		return err
	}
	b.extras, err = b.CollectExtras(ctx, program)
	return err
}

func (b *builder) writeTargetArtifacts(ctx context.Context, t release.Target, binary []byte) error {
	dirs, err := b.ModuleDirs(ctx) // per target, because building downloads the target's modules
	if err != nil {
		return err
	}
	modules, err := release.GoModules(binary, dirs)
	if err != nil {
		return err
	}
	modules = append(modules, b.console...)
	name, notices := fmt.Sprintf("tutti_%s_%s", b.Version, t), release.Notices(modules)
	list, err := release.SBOM(b.Version, b.CommitTime, binary, modules)
	if err := b.writeArtifact(name+".cdx.json", list, err); err != nil {
		return err
	}
	if t.OS == "windows" {
		packed, err := release.Zip(b.CommitTime, name, b.extras.ArchiveFiles(t, binary, notices))
		return b.writeArtifact(name+".zip", packed, err)
	}
	packed, err := release.TarGz(b.CommitTime, name, b.extras.ArchiveFiles(t, binary, notices))
	if err := b.writeArtifact(name+".tar.gz", packed, err); err != nil || t.OS != "linux" {
		return err
	}
	p := release.NewPackage(b.Source, t.Arch, b.extras.PackageFiles(binary, notices))
	packed, err = p.Deb()
	if err := b.writeArtifact(name+".deb", packed, err); err != nil {
		return err
	}
	packed, err = p.RPM()
	if err := b.writeArtifact(name+".rpm", packed, err); err != nil {
		return err
	}
	image := release.NewImage(b.Source, t.Arch, binary)
	b.images = append(b.images, image)
	packed, err = release.ImageArchive(b.CommitTime, "tutti", b.Version, image)
	return b.writeArtifact(name+".image.tar", packed, err)
}

// writeSharedArtifacts writes the multi-platform image, the Helm chart and the checksums.
func (b *builder) writeSharedArtifacts() error {
	if len(b.images) > 1 {
		packed, err := release.ImageArchive(b.CommitTime, "tutti", b.Version, b.images...)
		if err := b.writeArtifact(fmt.Sprintf("tutti_%s_linux.image.tar", b.Version), packed, err); err != nil {
			return err
		}
	}
	chart, err := b.Chart()
	if err := b.writeArtifact(fmt.Sprintf("tutti_%s_helm.tgz", b.Version), chart, err); err != nil {
		return err
	}
	slices.SortFunc(b.checksums, func(a, b string) int { return strings.Compare(a[64:], b[64:]) })
	return os.WriteFile(filepath.Join(b.out, checksumFile), []byte(strings.Join(b.checksums, "")), 0o644)
}

// writeArtifact saves an artifact and records its checksum. If err, the error from building it, is not nil, it returns
// err instead.
func (b *builder) writeArtifact(name string, data []byte, err error) error {
	if err != nil {
		return err
	}
	b.checksums = append(b.checksums, fmt.Sprintf("%x  %s\n", sha256.Sum256(data), name))
	fmt.Printf("%7.1f MB  %s\n", float64(len(data))/1e6, filepath.Join(b.out, name))
	return os.WriteFile(filepath.Join(b.out, name), data, 0o644)
}
