package management

import (
	"runtime"
	"runtime/debug"
)

// Build identifies the binary.
type Build struct {
	Version  string `json:"version"`
	Revision string `json:"revision,omitempty"` // VCS revision; "+" marks uncommitted changes
	Time     string `json:"time,omitempty"`     // commit time, RFC 3339
	Go       string `json:"go"`
	Platform string `json:"platform"`
}

// ReadBuild returns the binary's build information. The version is linked if set, else the module version, else
// "development".
func ReadBuild(linked string) Build {
	build := Build{Version: linked, Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return build.withDefaultVersion("")
	}
	for _, setting := range info.Settings {
		switch setting.Key {
		case "vcs.revision":
			build.Revision = setting.Value[:min(12, len(setting.Value))] + build.Revision
		case "vcs.time":
			build.Time = setting.Value
		case "vcs.modified":
			if setting.Value == "true" {
				build.Revision += "+"
			}
		}
	}
	return build.withDefaultVersion(info.Main.Version)
}

func (b Build) withDefaultVersion(module string) Build {
	if b.Version == "" && module != "(devel)" {
		b.Version = module
	}
	if b.Version == "" {
		b.Version = "development"
	}
	return b
}
