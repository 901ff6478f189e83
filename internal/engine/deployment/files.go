package deployment

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/xmlread"
)

// File is one file of a deployment.
type File struct {
	Name    string
	Content []byte

	kind      string
	id        string
	tag       string
	checksum  []byte
	Processes *bpmn.Definitions
	decisions *dmn.Requirements
}

// Deploy deploys files atomically. Create it with Prepare.
type Deploy struct {
	Tenant string
	Files  []*File
}

// Prepare parses and validates the files of a deployment. It runs before the command reaches its partition, so a
// malicious file cannot block the partition. The rejection lists the errors of all files.
func Prepare(tenant string, files []*File) (*Deploy, *engine.Rejection) {
	var problems []string
	if len(files) == 0 {
		return nil, engine.Reject(engine.InvalidArgument, "A deployment needs at least one file, but has none.")
	}
	ids := map[string]string{}
	for _, f := range files {
		sum := sha256.Sum256(f.Content)
		f.checksum = sum[:]
		found, err := f.parse()
		if err != nil {
			problems = append(problems, err.Error())
			continue
		}
		for _, id := range found {
			if other, taken := ids[id]; taken {
				problems = append(problems, fmt.Sprintf("'%s': it defines %s, which '%s' in the same deployment also defines.",
					f.Name, id, other))
			}
			ids[id] = f.Name
		}
	}
	if len(problems) > 0 {
		return nil, engine.Reject(engine.InvalidArgument, "Nothing was deployed, because of these errors:\n%s",
			strings.Join(problems, "\n"))
	}
	return &Deploy{engine.TenantOrDefault(tenant), files}, nil
}

// Warnings lists the parts of the files that are accepted but probably do not have the intended effect.
func (c *Deploy) Warnings() (warnings []string) {
	for _, f := range c.Files {
		switch f.kind {
		case record.ResourceBPMN:
			for _, w := range f.Processes.Warnings {
				warnings = append(warnings, f.Name+": "+w.String())
			}
		case record.ResourceDMN:
			for _, w := range f.decisions.Warnings {
				warnings = append(warnings, f.Name+": "+w.String())
			}
		}
	}
	return warnings
}

// Size returns the total size of the files in bytes.
func (c *Deploy) Size() (bytes int) {
	for _, f := range c.Files {
		bytes += len(f.Content)
	}
	return bytes
}

// Extension returns the lowercase extension that determines how a file is parsed. For a BPMN model that is named *.xml
// it returns ".bpmn".
func Extension(name string, content []byte) string {
	extension := strings.ToLower(path.Ext(name))
	if extension == ".xml" && modelExtension(content) == "bpmn" {
		return ".bpmn"
	}
	return extension
}

// parse parses f according to its extension and returns the ids that must be unique within the deployment.
func (f *File) parse() (ids []string, err error) {
	switch Extension(f.Name, f.Content) {
	case ".bpmn":
		f.kind, f.id = record.ResourceBPMN, f.Name
		if f.Processes, err = bpmn.Parse(f.Name, f.Content, bpmn.Options{Supported: engine.SupportsElement}); err != nil {
			return nil, err
		}
		for _, p := range f.Processes.Processes {
			ids = append(ids, "process '"+p.ID+"'")
		}
	case ".dmn":
		f.kind, f.id = record.ResourceDMN, f.Name
		if f.decisions, err = dmn.Parse(f.Name, f.Content); err != nil {
			return nil, err
		}
		f.id = f.decisions.ID
		ids = append(ids, "decision requirements '"+f.id+"'")
		for _, d := range f.decisions.Decisions() {
			ids = append(ids, "decision '"+d.ID+"'")
		}
	case ".form":
		f.kind = record.ResourceForm
		if f.id, f.tag, err = readForm(f); err != nil {
			return nil, err
		}
		ids = append(ids, "form '"+f.id+"'")
	default:
		if extension := modelExtension(f.Content); extension != "" {
			return nil, fmt.Errorf("'%s': the file is a %s model, but its name does not end in .%s; rename it",
				f.Name, strings.ToUpper(extension), extension)
		}
		f.kind, f.id = record.ResourceGeneric, f.Name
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
		return "", "", fmt.Errorf("'%s': a form must be a JSON object with an id, but the file is not valid JSON: %v",
			f.Name, err)
	}
	if form.ID == "" {
		return "", "", fmt.Errorf("'%s': a form must have a string field \"id\"", f.Name)
	}
	return form.ID, form.VersionTag, nil
}

// readGeneric returns the id and version tag of an RPA script. Any other file is identified by its name.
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
