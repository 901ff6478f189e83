package release

import (
	"bytes"
	"encoding/json"
	"encoding/pem"
	"io"
	"os"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// NonRootUID is the user and group id of the server in a container.
const NonRootUID = 65532

// An Image describes a single-layer container image for one architecture.
type Image struct {
	Arch   string // a GOARCH value
	Config v1.Config
	Files  []File
}

// NewImage returns the server's image: the binary, root certificates, and writable /data and /tmp directories.
func NewImage(s Source, arch string, binary []byte) *Image {
	return &Image{
		Arch: arch,
		Files: withParentDirs([]File{
			{Name: "data/", Mode: 0o700, Owner: NonRootUID},
			{Name: "etc/ssl/certs/ca-certificates.crt", Mode: 0o644, Data: rootCertificatesPEM()},
			{Name: "tmp/", Mode: 0o1777},
			{Name: "tutti", Mode: 0o755, Data: binary},
		}),
		Config: v1.Config{
			User:         "65532:65532",
			Entrypoint:   []string{"/tutti"},
			Cmd:          []string{"serve"},
			WorkingDir:   "/data",
			Env:          []string{"TUTTI_DATA=/data", "TUTTI_LISTEN=:8080", "TUTTI_MANAGEMENT=:9600"},
			Volumes:      map[string]struct{}{"/data": {}},
			ExposedPorts: map[string]struct{}{"8080/tcp": {}, "9600/tcp": {}, "26500/tcp": {}},
			Healthcheck: &v1.HealthConfig{
				Test:     []string{"CMD", "/tutti", "health"},
				Interval: 10 * time.Second, Timeout: 5 * time.Second, StartPeriod: time.Minute, Retries: 3,
			},
			Labels: map[string]string{
				"org.opencontainers.image.title":       "Tutti",
				"org.opencontainers.image.description": summary,
				"org.opencontainers.image.source":      homepage,
				"org.opencontainers.image.version":     s.Version,
				"org.opencontainers.image.licenses":    "Apache-2.0",
			},
		},
	}
}

// rootCertificatesPEM returns Mozilla's root certificates, except those with constraints that PEM cannot express.
func rootCertificatesPEM() (out []byte) {
	for root := range bundle.Roots() {
		if root.Constraint == nil {
			out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate})...)
		}
	}
	return out
}

func (i *Image) build(created time.Time) (v1.Image, error) {
	contents, err := Tar(created, "", i.Files)
	if err != nil {
		return nil, err
	}
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(contents)), nil }
	layer, err := tarball.LayerFromOpener(open, tarball.WithMediaType(types.OCILayer), tarball.WithCompressedCaching)
	if err != nil {
		return nil, err
	}
	base := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	base, err = mutate.ConfigFile(base, &v1.ConfigFile{
		Architecture: i.Arch, OS: "linux", Config: i.Config,
		Created: v1.Time{Time: created}, RootFS: v1.RootFS{Type: "layers"},
	})
	if err != nil {
		return nil, err
	}
	history := v1.History{Created: v1.Time{Time: created}, CreatedBy: "make release"}
	return mutate.Append(base, mutate.Addendum{Layer: layer, History: history})
}

// ImageArchive returns a tar archive of an OCI image layout, for "docker load", "podman load" and registry tools.
// Several images become one multi-platform image. A single image can also be loaded by older Docker versions.
func ImageArchive(created time.Time, name, version string, images ...*Image) ([]byte, error) {
	var entries []mutate.IndexAddendum
	for _, i := range images {
		image, err := i.build(created)
		if err != nil {
			return nil, err
		}
		platform := &v1.Platform{OS: "linux", Architecture: i.Arch}
		entries = append(entries, mutate.IndexAddendum{Add: image, Descriptor: v1.Descriptor{Platform: platform}})
	}
	tag, top := name+":"+version, entries[0]
	if len(entries) > 1 {
		top = mutate.IndexAddendum{Add: mutate.AppendManifests(empty.Index, entries...)}
	}
	top.Annotations = map[string]string{
		"org.opencontainers.image.ref.name": version,
		"io.containerd.image.name":          "docker.io/library/" + tag,
	}
	dir, err := os.MkdirTemp("", "tutti-image-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	imageLayout, err := layout.Write(dir, mutate.AppendManifests(empty.Index, top))
	if err != nil {
		return nil, err
	}
	if image, ok := top.Add.(v1.Image); ok {
		if err := writeDockerManifest(imageLayout, image, tag); err != nil {
			return nil, err
		}
	}
	files, err := readTree(dir)
	if err != nil {
		return nil, err
	}
	return Tar(created, "", withParentDirs(files))
}

// writeDockerManifest adds the manifest.json that Docker needs if it does not read OCI layouts.
func writeDockerManifest(imageLayout layout.Path, image v1.Image, tag string) error {
	manifest, err := image.Manifest()
	if err != nil {
		return err
	}
	data, err := json.Marshal(tarball.Manifest{{
		Config:   "blobs/sha256/" + manifest.Config.Digest.Hex,
		Layers:   []string{"blobs/sha256/" + manifest.Layers[0].Digest.Hex},
		RepoTags: []string{tag},
	}})
	if err != nil {
		return err
	}
	return imageLayout.WriteFile("manifest.json", data, 0o644)
}
