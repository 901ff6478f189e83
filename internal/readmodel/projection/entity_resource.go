package projection

import (
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Resources is the table of deployed files and their content.
var Resources = defineTable(record.KindResource, "resource", func(r *record.Resource, c *columns) {
	c.Key("key", "resourceKey", &r.Key)
	c.String("resource_id", "resourceId", &r.ID)
	c.String("name", "resourceName", &r.Name)
	c.String("type", "", &r.Type)
	c.Number("version", "version", &r.Version)
	c.String("version_tag", "versionTag", &r.VersionTag)
	c.Key("deployment", "deploymentKey", &r.DeploymentKey)
	c.Interned("tenant", "tenantId", &r.TenantID)
	c.Bytes("content", &r.Content)
	c.BeginMutable()
	c.Bool("deleted", "", &r.Deleted)
})

// ResourcesWithoutContent reads Resources, but leaves the content empty.
var ResourcesWithoutContent = func() *Rows[record.Resource] {
	rows := *Resources
	rows.Select = strings.Replace(rows.Select, "t.content", "NULL", 1)
	return &rows
}()

// Forms is the table of forms and their schemas.
var Forms = defineTable(record.KindForm, "form", func(r *record.Form, c *columns) {
	c.Key("key", "", &r.Key)
	c.String("form_id", "", &r.ID)
	c.Number("version", "", &r.Version)
	c.String("version_tag", "", &r.VersionTag)
	c.String("resource_name", "", &r.ResourceName)
	c.Key("resource", "", &r.ResourceKey)
	c.Key("deployment", "", &r.DeploymentKey)
	c.Interned("tenant", "", &r.TenantID)
	c.String("schema", "", &r.Schema)
	c.BeginMutable()
	c.Bool("deleted", "", &r.Deleted)
}, fullIndex("id", "form_id", 100, 3))
