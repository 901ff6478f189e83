package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// DecisionRequirements is the table of decision requirements definitions.
var DecisionRequirements = defineTable(record.KindDecisionRequirements, "decision_requirements",
	func(r *record.DecisionRequirements, c *columns) {
		c.Key("key", "decisionRequirementsKey", &r.Key)
		c.OwnedBy("decision", "decisionRequirementsId", &r.TenantID, &r.ID)
		c.String("name", "decisionRequirementsName", &r.Name)
		c.Number("version", "version", &r.Version)
		c.String("resource_name", "resourceName", &r.ResourceName)
		c.Key("resource", "", &r.ResourceKey)
		c.Key("deployment", "", &r.DeploymentKey)
		c.BeginMutable()
		c.Bool("deleted", "", &r.Deleted)
	})

// DecisionDefinitions is the table of decision definitions.
var DecisionDefinitions = defineTable(record.KindDecisionDefinition, "decision_definition",
	func(r *record.DecisionDefinition, c *columns) {
		c.Key("key", "decisionDefinitionKey", &r.Key)
		c.OwnedBy("decision", "decisionDefinitionId", &r.TenantID, &r.ID)
		c.String("name", "name", &r.Name)
		c.Number("version", "version", &r.Version)
		c.String("version_tag", "", &r.VersionTag)
		c.Key("requirements", "decisionRequirementsKey", &r.RequirementsKey)
		c.String("requirements_id", "decisionRequirementsId", &r.RequirementsID)
		c.String("requirements_name", "decisionRequirementsName", &r.RequirementsName)
		c.Number("requirements_version", "decisionRequirementsVersion", &r.RequirementsVersion)
		c.Key("deployment", "", &r.DeploymentKey)
		c.BeginMutable()
		c.Bool("latest", "isLatestVersion", &r.Latest)
		c.Bool("deleted", "", &r.Deleted)
	})
