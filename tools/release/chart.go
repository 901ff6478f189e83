package release

import (
	"path/filepath"
	"strings"
)

// Chart returns the packaged Helm chart, with the version of the release filled in.
func (s Source) Chart() ([]byte, error) {
	files, err := readTree(filepath.Join(s.Dir, "packaging", "helm", "tutti"))
	if err != nil {
		return nil, err
	}
	versions := strings.NewReplacer("0.0.0", ChartVersion(s.Version), "unreleased", s.Version)
	for i, f := range files {
		if f.Name == "Chart.yaml" {
			files[i].Data = []byte(versions.Replace(string(f.Data)))
		}
	}
	return TarGz(s.CommitTime, "tutti", files)
}

// ChartVersion converts the output of git describe to the semantic version that Helm requires. A bare commit hash gets
// the prefix "g", because a numeric pre-release identifier must not start with zero.
func ChartVersion(version string) string {
	if gitDescribePattern.MatchString(version) {
		return strings.TrimPrefix(version, "v")
	}
	return "0.0.0-g" + version
}
