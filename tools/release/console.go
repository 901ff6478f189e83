package release

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// consoleLicensesFile holds the license texts of the console's npm packages. It is committed so that a release can be
// built without Node.
const consoleLicensesFile = "licenses.json"

// ConsoleModules returns the npm packages bundled in the console, with their license texts.
func ConsoleModules(checkout string) ([]Module, error) {
	dir := filepath.Join(checkout, "console")
	out, _, err := readLockFile(dir)
	if err != nil {
		return nil, err
	}
	data, err := os.ReadFile(filepath.Join(dir, consoleLicensesFile))
	if err != nil {
		return nil, err
	}
	var all map[string]string
	if err := json.Unmarshal(data, &all); err != nil {
		return nil, fmt.Errorf("console/%s: %w", consoleLicensesFile, err)
	}
	for i, m := range out {
		text, ok := all[m.Name+" "+m.Version]
		if !ok {
			return nil, fmt.Errorf("console/%s has no entry for %s %s: run make console", consoleLicensesFile, m.Name, m.Version)
		}
		out[i].LicenseText = []byte(text)
	}
	return out, nil
}

// WriteConsoleLicenses regenerates consoleLicensesFile from the installed node_modules.
func WriteConsoleLicenses(checkout string) error {
	dir := filepath.Join(checkout, "console")
	modules, paths, err := readLockFile(dir)
	if err != nil {
		return err
	}
	all := map[string]string{}
	for i, m := range modules {
		_, text, err := readLicense(filepath.Join(dir, filepath.FromSlash(paths[i])))
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // npm skips packages for other platforms
			return err
		}
		all[m.Name+" "+m.Version] = strings.TrimSpace(strings.ReplaceAll(string(text), "\r", ""))
	}
	data, err := json.MarshalIndent(all, "", " ")
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, consoleLicensesFile), append(data, '\n'), 0o644)
}

// readLockFile returns the production dependencies in package-lock.json and their installation paths.
func readLockFile(dir string) (modules []Module, paths []string, err error) {
	data, err := os.ReadFile(filepath.Join(dir, "package-lock.json"))
	if err != nil {
		return nil, nil, err
	}
	var lock struct {
		Packages map[string]struct {
			Version, License string
			Dev              bool
			DevOptional      bool // a development tool that a library names as an optional peer
		}
	}
	if err := json.Unmarshal(data, &lock); err != nil {
		return nil, nil, fmt.Errorf("console/package-lock.json: %w", err)
	}
	pathByURL := map[string]string{}
	for path, p := range lock.Packages {
		i := strings.LastIndex(path, "node_modules/")
		if i < 0 || p.Dev || p.DevOptional {
			continue
		}
		m := Module{Name: path[i+len("node_modules/"):], Version: p.Version}
		m.PackageURL = "pkg:npm/" + strings.Replace(m.Name, "@", "%40", 1) + "@" + m.Version
		if p.License != "" {
			m.Licenses = []string{p.License}
		}
		if _, twice := pathByURL[m.PackageURL]; !twice {
			modules = append(modules, m)
		}
		pathByURL[m.PackageURL] = path
	}
	slices.SortFunc(modules, func(a, b Module) int { return strings.Compare(a.PackageURL, b.PackageURL) })
	for _, m := range modules {
		paths = append(paths, pathByURL[m.PackageURL])
	}
	return modules, paths, nil
}
