package release

import (
	"context"
	"os"
	"path/filepath"
)

// Extras are the files that are shipped with every binary.
type Extras struct {
	Documents   []File            // README.md, LICENSE, CHANGELOG.md
	Completions map[string]string // completion scripts by shell name
	Service     []byte            // the systemd unit
}

// CollectExtras reads the extras from the checkout. It runs program, a tutti binary, to get the completion scripts.
func (s Source) CollectExtras(ctx context.Context, program string) (Extras, error) {
	a := Extras{Completions: map[string]string{}}
	for _, name := range []string{"CHANGELOG.md", "LICENSE", "README.md"} {
		data, err := os.ReadFile(filepath.Join(s.Dir, name))
		if err != nil {
			return a, err
		}
		a.Documents = append(a.Documents, File{Name: name, Mode: 0o644, Data: data})
	}
	for _, shell := range []string{"bash", "zsh", "fish", "powershell"} {
		script, err := s.run(ctx, nil, program, "completion", shell)
		if err != nil {
			return a, err
		}
		a.Completions[shell] = string(script)
	}
	var err error
	a.Service, err = os.ReadFile(filepath.Join(s.Dir, "packaging", "tutti.service"))
	return a, err
}

// ArchiveFiles returns the contents of the tar or zip archive for t.
func (a Extras) ArchiveFiles(t Target, binary, notices []byte) []File {
	files := []File{{Name: t.BinaryName(), Mode: 0o755, Data: binary}, {Name: "NOTICES.txt", Mode: 0o644, Data: notices}}
	files = append(files, a.Documents...)
	for shell, name := range map[string]string{
		"bash":       "tutti.bash",
		"zsh":        "_tutti",
		"fish":       "tutti.fish",
		"powershell": "tutti.ps1",
	} {
		files = append(files, File{Name: "completions/" + name, Mode: 0o644, Data: []byte(a.Completions[shell])})
	}
	if t.OS == "linux" {
		files = append(files, File{Name: "tutti.service", Mode: 0o644, Data: a.Service})
	}
	return sortByName(files)
}

// PackageFiles returns the contents of a Linux package, named by their installation paths.
func (a Extras) PackageFiles(binary, notices []byte) []File {
	files := []File{
		{Name: "usr/bin/tutti", Mode: 0o755, Data: binary},
		{Name: "usr/lib/systemd/system/tutti.service", Mode: 0o644, Data: a.Service},
		{Name: "usr/share/bash-completion/completions/tutti", Mode: 0o644, Data: []byte(a.Completions["bash"])},
		{Name: "usr/share/fish/vendor_completions.d/tutti.fish", Mode: 0o644, Data: []byte(a.Completions["fish"])},
		{Name: "usr/share/zsh/site-functions/_tutti", Mode: 0o644, Data: []byte(a.Completions["zsh"])},
		{Name: "usr/share/doc/tutti/copyright", Mode: 0o644, Data: notices},
	}
	return sortByName(append(files, inDir("usr/share/doc/tutti", a.Documents)...))
}
