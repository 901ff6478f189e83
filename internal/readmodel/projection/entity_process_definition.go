package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// ProcessDefinitions is the table of process definitions.
var ProcessDefinitions = defineTable(record.KindProcessDefinition, "process_definition",
	func(r *record.ProcessDefinition, c *columns) {
		c.Key("key", "processDefinitionKey", &r.Key)
		c.BeginMutable()
		c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.ID)
		c.String("name", "name", &r.Name)
		c.Number("version", "version", &r.Version)
		c.String("version_tag", "versionTag", &r.VersionTag)
		c.String("resource_name", "resourceName", &r.ResourceName)
		c.Key("resource", "", &r.ResourceKey)
		c.Key("deployment", "", &r.DeploymentKey)
		c.Interned("state", "state", &r.State)
		c.String("start_form", "", &r.StartFormID)
		c.Bool("latest", "isLatestVersion", &r.Latest)
		c.OptionalTime("deployed_at", "", &r.DeployedAt)
		if c.mode == writing { // intern the complete definition for the rows that refer to it
			c.interner.internDefinition(record.Definition{
				Key:        r.Key,
				ID:         r.ID,
				Name:       r.Name,
				Version:    r.Version,
				VersionTag: r.VersionTag,
			}, c.process)
		}
	})
