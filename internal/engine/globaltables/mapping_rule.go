package globaltables

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// ChangeMappingRule creates, updates or deletes a mapping rule. The response is the *identity.MappingRule, or nil after
// a deletion.
type ChangeMappingRule struct {
	Change Change
	Rule   identity.MappingRule
}

// Operation returns the API operation id of the command.
func (c *ChangeMappingRule) Operation() string { return c.Change.verb() + "MappingRule" }

// Execute implements engine.Command.
func (c *ChangeMappingRule) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	rule, ref := c.Rule, identity.Ref{Type: identity.TypeMappingRule, ID: c.Rule.RuleID}
	old := tx.Globals.Directory().MappingRule(rule.RuleID)
	switch {
	case c.Change != Create && old == nil:
		return nil, rejectMissing(ref)
	case c.Change == Delete:
		return changeDirectory(tx, call, nil, cascadeDelete(tx, old, ref)...)
	}
	if old != nil && c.Change == Create {
		return nil, engine.Reject(engine.AlreadyExists,
			"The mapping rule '%s' already exists. Update it, or choose another id.", rule.RuleID)
	}
	if r := checkMappingRule(tx, tx.Globals.Directory(), &rule); r != nil {
		return nil, r
	}
	return changeDirectory(tx, call, &rule, identity.Change{Entry: &rule})
}

// checkMappingRule validates a mapping rule and checks that no other rule in d has the same claim.
func checkMappingRule(tx *engine.Tx, d *identity.Directory, rule *identity.MappingRule) *engine.Rejection {
	var errs violations
	if d.MappingRule(rule.RuleID) == nil {
		errs.checkID("mappingRuleId", rule.RuleID, tx.Options().IDPattern)
	}
	errs.checkNotBlank("claimName", rule.ClaimName)
	errs.checkNotBlank("claimValue", rule.ClaimValue)
	errs.checkNotBlank("name", rule.Name)
	if r := errs.rejection(); r != nil {
		return r
	}
	for other := range d.MappingRules() {
		if other.RuleID != rule.RuleID && other.ClaimName == rule.ClaimName && other.ClaimValue == rule.ClaimValue {
			return engine.Reject(engine.AlreadyExists,
				"The mapping rule '%s' already matches the claim '%s' with the value '%s'. Use that rule instead.",
				other.RuleID, rule.ClaimName, rule.ClaimValue)
		}
	}
	return nil
}
