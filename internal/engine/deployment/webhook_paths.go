package deployment

import (
	"fmt"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// A webhook path belongs to one process of one tenant while any deployed version of that process has it. Older versions
// count, because a deletion can make them the latest again.

// webhookPaths returns the distinct paths of the webhooks of p.
func webhookPaths(p *bpmn.Process) (paths []string) {
	isListed := map[string]bool{}
	for _, el := range p.Elements {
		if path := p.WebhookPath(el); path != "" && !isListed[path] {
			isListed[path] = true
			paths = append(paths, path)
		}
	}
	return paths
}

// checkWebhookPaths rejects a deployment with a webhook at the path of another process, whose requests and credentials
// it would receive.
func (c *Deploy) checkWebhookPaths(tx *engine.Tx) *engine.Rejection {
	processByPath := map[string]string{}
	for _, f := range c.Files {
		if f.kind != record.ResourceBPMN {
			continue
		}
		for _, p := range f.Processes.Processes {
			for _, path := range webhookPaths(p) {
				var conflict string
				switch owner := tx.State.Deployments.WebhookOwner(path); {
				case processByPath[path] != "":
					conflict = fmt.Sprintf("the process '%s' of this deployment. Choose another path", processByPath[path])
				case owner == nil || owner.TenantID == c.Tenant && owner.ID == p.ID:
					processByPath[path] = p.ID
					continue
				case owner.TenantID != c.Tenant:
					conflict = "a process of another tenant. Choose another path"
				default:
					conflict = fmt.Sprintf("version %d of the process '%s'. Choose another path, or delete the versions "+
						"of that process that have it", owner.Version, owner.ID)
				}
				return engine.Reject(engine.InvalidArgument,
					"Nothing was deployed: the webhook path '%.200s' of the process '%s' in '%s' belongs to %s.",
					path, p.ID, f.Name, conflict)
			}
		}
	}
	return nil
}
