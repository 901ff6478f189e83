package engine

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/xmlread"
)

// The types of files.
const (
	kindProcess  = "bpmn"
	kindDecision = "dmn"
	kindForm     = "form"
	kindGeneric  = "generic"
)

// File is one file of a deployment.
type File struct {
	Name    string
	Content []byte

	kind      string
	id        string
	tag       string
	checksum  []byte
	processes *bpmn.Definitions
	decisions *dmn.Requirements
}

// Deploy makes files known: all of them, or on any error none. Prepare makes it.
type Deploy struct {
	Tenant string
	Files  []*File
}

// Prepare reads and checks the files of a deployment. It needs no state, so it is done before the command reaches its
// partition, and a hostile file costs the partition nothing. The refusal lists every error of every file.
func Prepare(tenant string, files []*File) (*Deploy, *Rejection) {
	var problems []string
	if len(files) == 0 {
		return nil, reject(InvalidArgument, "A deployment needs at least one file, but has none.")
	}
	ids := map[string]string{}
	for _, f := range files {
		sum := sha256.Sum256(f.Content)
		f.checksum = sum[:]
		found, err := f.read()
		if err != nil {
			problems = append(problems, err.Error())
			continue
		}
		for _, id := range found {
			if other, taken := ids[id]; taken {
				problems = append(problems, fmt.Sprintf("'%s': it holds %s, which '%s' of the same deployment holds too.", f.Name, id, other))
			}
			ids[id] = f.Name
		}
	}
	if len(problems) > 0 {
		return nil, reject(InvalidArgument, "Nothing was deployed, because of these errors:\n%s", strings.Join(problems, "\n"))
	}
	return &Deploy{tenantOr(tenant), files}, nil
}

// Warnings lists the parts of the files that are accepted but probably do not have the intended effect.
func (c *Deploy) Warnings() (warnings []string) {
	for _, f := range c.Files {
		switch f.kind {
		case kindProcess:
			for _, w := range f.processes.Warnings {
				warnings = append(warnings, f.Name+": "+w.String())
			}
		case kindDecision:
			for _, w := range f.decisions.Warnings {
				warnings = append(warnings, f.Name+": "+w.String())
			}
		}
	}
	return warnings
}

func (c *Deploy) size() (bytes int) {
	for _, f := range c.Files {
		bytes += len(f.Content)
	}
	return bytes
}

// read parses a file by its ending and returns what must be unique in a deployment.
func (f *File) read() (ids []string, err error) {
	switch strings.ToLower(path.Ext(f.Name)) {
	case ".bpmn", ".xml":
		f.kind, f.id = kindProcess, f.Name
		if f.processes, err = bpmn.Parse(f.Name, f.Content, bpmn.Options{Supported: supported}); err != nil {
			return nil, err
		}
		for _, p := range f.processes.Processes {
			ids = append(ids, "process '"+p.ID+"'")
		}
	case ".dmn":
		f.kind, f.id = kindDecision, f.Name
		if f.decisions, err = dmn.Parse(f.Name, f.Content); err != nil {
			return nil, err
		}
		f.id = f.decisions.ID
		ids = append(ids, "decision requirements '"+f.id+"'")
		for _, d := range f.decisions.Decisions() {
			ids = append(ids, "decision '"+d.ID+"'")
		}
	case ".form":
		f.kind = kindForm
		if f.id, f.tag, err = readForm(f); err != nil {
			return nil, err
		}
		ids = append(ids, "form '"+f.id+"'")
	default:
		if extension := modelExtension(f.Content); extension != "" {
			return nil, fmt.Errorf("'%s': the file is a %s model, but its name does not end in .%s; rename it",
				f.Name, strings.ToUpper(extension), extension)
		}
		f.kind, f.id = kindGeneric, f.Name
		f.id, f.tag = readGeneric(f)
		ids = append(ids, "resource '"+f.id+"'")
	}
	return ids, nil
}

// modelExtension returns the file extension for a BPMN or DMN model, or "" for any other content.
func modelExtension(content []byte) string {
	space, name := xmlread.Root(content)
	switch {
	case name == "definitions" && strings.Contains(space, "omg.org/spec/BPMN/"):
		return "bpmn"
	case name == "definitions" && strings.Contains(space, "omg.org/spec/DMN/"):
		return "dmn"
	}
	return ""
}

func readForm(f *File) (id, tag string, err error) {
	var form struct {
		ID         string `json:"id"`
		VersionTag string `json:"versionTag"`
	}
	if err := json.Unmarshal(f.Content, &form); err != nil {
		return "", "", fmt.Errorf("'%s': a form is a JSON object with an id, but this is not JSON: %v", f.Name, err)
	}
	if form.ID == "" {
		return "", "", fmt.Errorf("'%s': a form needs a text member \"id\", but has none", f.Name)
	}
	return form.ID, form.VersionTag, nil
}

// readGeneric takes id and version tag from a file that is a JSON object with them, as robotic scripts are, else the name.
func readGeneric(f *File) (id, tag string) {
	var meta struct {
		ID         string `json:"id"`
		VersionTag string `json:"versionTag"`
	}
	if strings.EqualFold(path.Ext(f.Name), ".rpa") && json.Unmarshal(f.Content, &meta) == nil && meta.ID != "" {
		return meta.ID, meta.VersionTag
	}
	return f.Name, ""
}

// parse reads the model of a definition from its file, and tells how many bytes that has. The file was checked when it was deployed.
func (b *Batch) parse(def *state.Definition) (m *model, bytes int) {
	file := b.tx.Resource(def.ResourceKey)
	m, err := readModel(def, file)
	if err != nil {
		return namesOnly(def, err), len(def.Numbers)
	}
	return m, len(file.Content)
}

func readModel(def *state.Definition, file *state.Resource) (*model, error) {
	if file == nil {
		return nil, fmt.Errorf("definition %d has no file %d", def.Key, def.ResourceKey)
	}
	d, err := bpmn.Parse(file.Name, file.Content, bpmn.Options{Supported: supported, SkipValidation: true})
	if err != nil {
		return nil, fmt.Errorf("definition %d cannot be read any more: %w", def.Key, err)
	}
	for _, p := range d.Processes {
		if p.ID != def.ID {
			continue
		}
		numbers, err := def.Names()
		if err != nil {
			return nil, err
		}
		if err := p.RestoreIndexes(bpmn.IndexTable(numbers)); err != nil {
			return nil, fmt.Errorf("definition %d: %w", def.Key, err)
		}
		return &model{def: def, process: p}, nil
	}
	return nil, fmt.Errorf("definition %d is not in its file", def.Key)
}

// unreadableType is that of elements of which only the name is known; no file has such.
const unreadableType bpmn.ElementType = 255

// namesOnly is what is left of a model that cannot be read. Any of its elements may wait for any event.
func namesOnly(def *state.Definition, problem error) *model {
	numbers, err := def.Names()
	if err != nil {
		panic(err)
	}
	p := &bpmn.Process{ID: def.ID, Name: def.Name, Root: &bpmn.Element{ID: def.ID, Type: bpmn.ProcessType}}
	p.Elements = append(p.Elements, p.Root)
	for i, name := range numbers.Elements[1:] {
		p.Elements = append(p.Elements, &bpmn.Element{Index: i + 1, ID: strings.TrimSuffix(name, "#inner"), Type: unreadableType, Event: bpmn.MessageEvent, Scope: p.Root})
	}
	for _, el := range p.Elements {
		el.Boundaries = p.Elements[1:]
	}
	return &model{def: def, process: p, problem: problem}
}
