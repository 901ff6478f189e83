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

// texts is the file with the licences of what the console is made of. Its sources are not there when a release is made, which needs no Node.
const texts = "licences.json"

// Scripts tells what the console in the binary is made of, as its lock file has it.
func Scripts(checkout string) ([]Module, error) {
	folder := filepath.Join(checkout, "console")
	out, _, err := locked(folder)
	if err != nil {
		return nil, err
	}
	data, err := os.ReadFile(filepath.Join(folder, texts))
	if err != nil {
		return nil, err
	}
	var all map[string]string
	if err := json.Unmarshal(data, &all); err != nil {
		return nil, fmt.Errorf("console/%s: %w", texts, err)
	}
	for i, m := range out {
		text, ok := all[m.Name+" "+m.Version]
		if !ok {
			return nil, fmt.Errorf("console/%s does not know %s %s: make console writes it anew", texts, m.Name, m.Version)
		}
		out[i].Text = []byte(text)
	}
	return out, nil
}

// KeepLicences reads what the makers of all scripts say about their use, and writes it beside the lock file. It needs what npm has installed.
func KeepLicences(checkout string) error {
	folder := filepath.Join(checkout, "console")
	modules, places, err := locked(folder)
	if err != nil {
		return err
	}
	all := map[string]string{}
	for i, m := range modules {
		_, text, err := readLicence(filepath.Join(folder, filepath.FromSlash(places[i])))
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // npm leaves out what is for other machines
			return err
		}
		all[m.Name+" "+m.Version] = strings.TrimSpace(strings.ReplaceAll(string(text), "\r", ""))
	}
	data, err := json.MarshalIndent(all, "", " ")
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(folder, texts), append(data, '\n'), 0o644)
}

// locked lists the modules of the lock file that are more than tools, and where npm puts each.
func locked(folder string) (modules []Module, places []string, err error) {
	data, err := os.ReadFile(filepath.Join(folder, "package-lock.json"))
	if err != nil {
		return nil, nil, err
	}
	var lock struct {
		Packages map[string]struct {
			Version, License string
			Dev              bool
		}
	}
	if err := json.Unmarshal(data, &lock); err != nil {
		return nil, nil, fmt.Errorf("console/package-lock.json: %w", err)
	}
	at := map[string]string{}
	for path, p := range lock.Packages {
		i := strings.LastIndex(path, "node_modules/")
		if i < 0 || p.Dev {
			continue
		}
		m := Module{Name: path[i+len("node_modules/"):], Version: p.Version}
		m.URL = "pkg:npm/" + strings.Replace(m.Name, "@", "%40", 1) + "@" + m.Version
		if p.License != "" {
			m.Licences = []string{p.License}
		}
		if _, twice := at[m.URL]; !twice {
			modules = append(modules, m)
		}
		at[m.URL] = path
	}
	slices.SortFunc(modules, func(a, b Module) int { return strings.Compare(a.URL, b.URL) })
	for _, m := range modules {
		places = append(places, at[m.URL])
	}
	return modules, places, nil
}
