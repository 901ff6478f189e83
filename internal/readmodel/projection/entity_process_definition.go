package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// ProcessDefinitions is the table of process definitions.
var ProcessDefinitions = entity(record.KindProcessDefinition, "process_definition", func(r *record.ProcessDefinition, c *columns) {
	c.Key("key", "processDefinitionKey", &r.Key)
	c.Changing()
	c.Belongs("process", "processDefinitionId", &r.TenantID, &r.ID)
	c.Text("name", "name", &r.Name)
	c.Number("version", "version", &r.Version)
	c.Text("version_tag", "versionTag", &r.VersionTag)
	c.Text("resource_name", "resourceName", &r.ResourceName)
	c.Key("resource", "", &r.ResourceKey)
	c.Key("deployment", "", &r.DeploymentKey)
	c.Word("state", "state", &r.State)
	c.Text("start_form", "", &r.StartFormID)
	c.Flag("latest", "isLatestVersion", &r.Latest)
	c.TimeOrNone("deployed_at", "", &r.DeployedAt)
	if c.doing == writing { // intern the complete definition for the rows that refer to it
		c.in.definition(record.Definition{Key: r.Key, ID: r.ID, Name: r.Name, Version: r.Version, VersionTag: r.VersionTag}, c.process)
	}
})
