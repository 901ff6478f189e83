package release

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"time"
)

// Nobody is the user that the server runs as in a container.
const Nobody = 65532

// An Image is a container image for one architecture: one layer, and how to start what is in it.
type Image struct {
	Arch   string
	Config map[string]any // as the image format calls it: Entrypoint, Env, ...
	Files  []File

	layer []byte // the files, compressed; nil: not yet
	plain string // the digest of what they were before
}

func (i *Image) pack(at time.Time) error {
	if i.layer != nil {
		return nil
	}
	packed, err := Tar(at, "", i.Files)
	if err != nil {
		return err
	}
	i.plain = fmt.Sprintf("sha256:%x", sha256.Sum256(packed))
	i.layer, err = Gzip(packed)
	return err
}

const (
	typeIndex    = "application/vnd.oci.image.index.v1+json"
	typeManifest = "application/vnd.oci.image.manifest.v1+json"
	typeConfig   = "application/vnd.oci.image.config.v1+json"
	typeLayer    = "application/vnd.oci.image.layer.v1.tar+gzip"
)

// A descriptor names a blob by what it is.
type descriptor struct {
	MediaType   string            `json:"mediaType"`
	Digest      string            `json:"digest"`
	Size        int               `json:"size"`
	Platform    map[string]string `json:"platform,omitempty"`
	Annotations map[string]string `json:"annotations,omitempty"`
}

// A layout collects the files of an OCI image layout.
type layout struct {
	files []File
	err   error
}

func (l *layout) blob(kind string, data []byte) descriptor {
	sum := fmt.Sprintf("%x", sha256.Sum256(data))
	l.files = append(l.files, File{Name: "blobs/sha256/" + sum, Mode: 0o644, Data: data})
	return descriptor{MediaType: kind, Digest: "sha256:" + sum, Size: len(data)}
}

func (l *layout) json(v any) []byte {
	data, err := json.Marshal(v)
	if err != nil && l.err == nil {
		l.err = err
	}
	return data
}

// Images packs an image as "docker load", "podman load" and tools for registries take it. One architecture is packed in the form of older
// Docker too, which knows no images of several.
func Images(at time.Time, name, version string, images ...*Image) ([]byte, error) {
	l := &layout{}
	var manifests []descriptor
	var older []map[string]any
	for _, i := range images {
		if err := i.pack(at); err != nil {
			return nil, err
		}
		layer := l.blob(typeLayer, i.layer)
		config := l.blob(typeConfig, l.json(map[string]any{
			"created": at, "architecture": i.Arch, "os": "linux", "config": i.Config,
			"rootfs":  map[string]any{"type": "layers", "diff_ids": []string{i.plain}},
			"history": []any{map[string]any{"created": at, "created_by": "make release"}},
		}))
		manifest := l.blob(typeManifest, l.json(map[string]any{"schemaVersion": 2, "mediaType": typeManifest, "config": config, "layers": []any{layer}}))
		manifest.Platform = map[string]string{"os": "linux", "architecture": i.Arch}
		manifests = append(manifests, manifest)
		path := func(d descriptor) string { return "blobs/sha256/" + d.Digest[len("sha256:"):] }
		older = append(older, map[string]any{"Config": path(config), "RepoTags": []string{name + ":" + version}, "Layers": []string{path(layer)}})
	}
	top := manifests[0]
	if len(images) > 1 {
		top = l.blob(typeIndex, l.json(map[string]any{"schemaVersion": 2, "mediaType": typeIndex, "manifests": manifests}))
	}
	top.Annotations = map[string]string{"org.opencontainers.image.ref.name": version, "io.containerd.image.name": "docker.io/library/" + name + ":" + version}
	l.files = append(l.files, File{Name: "index.json", Mode: 0o644, Data: l.json(map[string]any{"schemaVersion": 2, "mediaType": typeIndex, "manifests": []any{top}})},
		File{Name: "oci-layout", Mode: 0o644, Data: []byte(`{"imageLayoutVersion":"1.0.0"}`)})
	if len(images) == 1 {
		l.files = append(l.files, File{Name: "manifest.json", Mode: 0o644, Data: l.json(older)})
	}
	if l.err != nil {
		return nil, l.err
	}
	return Tar(at, "", withFolders(l.files))
}
