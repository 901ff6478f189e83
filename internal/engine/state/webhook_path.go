package state

import "bytes"

// Partition 1 has a row for each webhook path of each process definition. Rows of deleted definitions do not count.

func (ds *Deployments) webhookPathPrefix(path string) []byte {
	return appendString(ds.tx.prefix(tableWebhookPath), path)
}

// deployedDefinition returns a process definition unless it is deleted or draining.
func (ds *Deployments) deployedDefinition(key int64) *Definition {
	if d := ds.Definition(key); d != nil && processes.keyOfVersion(ds.tx, d.TenantID, d.ID, d.Version) == key {
		return d
	}
	return nil
}

// WebhookOwner returns the oldest deployed definition that has a webhook at path, or nil.
func (ds *Deployments) WebhookOwner(path string) (owner *Definition) {
	ds.tx.scan(ds.webhookPathPrefix(path), func(k, _ []byte) bool {
		owner = ds.deployedDefinition(lastKey(k))
		return owner == nil
	})
	return owner
}

// ClaimWebhookPath records that a definition has a webhook at path. It removes the rows that precede the owner's.
func (ds *Deployments) ClaimWebhookPath(path string, definition int64) {
	ds.tx.scan(ds.webhookPathPrefix(path), func(k, _ []byte) bool {
		isDeleted := ds.deployedDefinition(lastKey(k)) == nil
		if isDeleted {
			ds.tx.delete(bytes.Clone(k))
		}
		return isDeleted
	})
	ds.tx.putIndex(appendKey(ds.webhookPathPrefix(path), definition))
}
