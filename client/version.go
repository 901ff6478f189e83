package client

import (
	"runtime/debug"
	"strings"
	"sync"
)

const module = "github.com/tutti-io/tutti"

// Version returns the client's module version, such as "0.3.0", or "dev" for a build from a checkout.
func Version() string { return version() }

var version = sync.OnceValue(func() string {
	build, ok := debug.ReadBuildInfo()
	if !ok {
		return "dev"
	}
	found := build.Main
	for _, d := range build.Deps {
		if d.Path == module {
			found = *d
		}
	}
	if found.Path != module || !strings.HasPrefix(found.Version, "v") {
		return "dev"
	}
	return strings.TrimPrefix(found.Version, "v")
})
