package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// Resources is the table of deployed files and their content.
var Resources = entity(record.KindResource, "resource", func(r *record.Resource, c *columns) {
	c.Key("key", "", &r.Key)
	c.Text("resource_id", "", &r.ID)
	c.Text("name", "", &r.Name)
	c.Text("type", "", &r.Type)
	c.Number("version", "", &r.Version)
	c.Text("version_tag", "", &r.VersionTag)
	c.Key("deployment", "", &r.DeploymentKey)
	c.Word("tenant", "", &r.TenantID)
	c.Bytes("content", &r.Content)
	c.Changing()
	c.Flag("deleted", "", &r.Deleted)
})

// Forms is the table of forms and their schemas.
var Forms = entity(record.KindForm, "form", func(r *record.Form, c *columns) {
	c.Key("key", "", &r.Key)
	c.Text("form_id", "", &r.ID)
	c.Number("version", "", &r.Version)
	c.Text("version_tag", "", &r.VersionTag)
	c.Text("resource_name", "", &r.ResourceName)
	c.Key("resource", "", &r.ResourceKey)
	c.Key("deployment", "", &r.DeploymentKey)
	c.Word("tenant", "", &r.TenantID)
	c.Text("schema", "", &r.Schema)
	c.Changing()
	c.Flag("deleted", "", &r.Deleted)
}, on("id", "form_id", 100, 3))
