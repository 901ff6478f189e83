package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// DecisionRequirements is the table of decision requirements definitions.
var DecisionRequirements = entity(record.KindDecisionRequirements, "decision_requirements", func(r *record.DecisionRequirements, c *columns) {
	c.Key("key", "decisionRequirementsKey", &r.Key)
	c.Belongs("decision", "decisionRequirementsId", &r.TenantID, &r.ID)
	c.Text("name", "decisionRequirementsName", &r.Name)
	c.Number("version", "version", &r.Version)
	c.Text("resource_name", "resourceName", &r.ResourceName)
	c.Key("resource", "", &r.ResourceKey)
	c.Key("deployment", "", &r.DeploymentKey)
	c.Changing()
	c.Flag("deleted", "", &r.Deleted)
})

// DecisionDefinitions is the table of decision definitions.
var DecisionDefinitions = entity(record.KindDecisionDefinition, "decision_definition", func(r *record.DecisionDefinition, c *columns) {
	c.Key("key", "decisionDefinitionKey", &r.Key)
	c.Belongs("decision", "decisionDefinitionId", &r.TenantID, &r.ID)
	c.Text("name", "name", &r.Name)
	c.Number("version", "version", &r.Version)
	c.Text("version_tag", "", &r.VersionTag)
	c.Key("requirements", "decisionRequirementsKey", &r.RequirementsKey)
	c.Text("requirements_id", "decisionRequirementsId", &r.RequirementsID)
	c.Text("requirements_name", "decisionRequirementsName", &r.RequirementsName)
	c.Number("requirements_version", "decisionRequirementsVersion", &r.RequirementsVersion)
	c.Key("deployment", "", &r.DeploymentKey)
	c.Changing()
	c.Flag("latest", "isLatestVersion", &r.Latest)
	c.Flag("deleted", "", &r.Deleted)
})
