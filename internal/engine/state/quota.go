package state

import (
	"github.com/tutti-io/tutti/internal/quota"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Quotas holds what counts against the quotas of tenants and callers. Each partition counts its own root process
// instances, and partition 1 counts all documents.
type Quotas struct{ tx *Tx }

// quotaUsage is a number of instances or bytes.
type quotaUsage struct{ amount int64 }

func (u *quotaUsage) Fields(c *codec.Codec) { c.Int64(&u.amount) }

func ownerField(c *codec.Codec, o *quota.Owner) { c.String((*string)(o)) }

func (qs *Quotas) usageKey(kind quota.Kind, owner quota.Owner) []byte {
	return appendString(appendString(qs.tx.prefix(tableQuotaUsage), string(kind)), string(owner))
}

// Usage returns the number of instances or bytes that count against an owner.
func (qs *Quotas) Usage(kind quota.Kind, owner quota.Owner) int64 {
	var u quotaUsage
	qs.tx.get(qs.usageKey(kind, owner), &u)
	return u.amount
}

// AddUsage adds delta, which may be negative, to the usage of each owner. An owner without usage has no row.
func (qs *Quotas) AddUsage(kind quota.Kind, owners []quota.Owner, delta int64) {
	for _, owner := range owners {
		if amount := qs.Usage(kind, owner) + delta; amount > 0 {
			qs.tx.put(qs.usageKey(kind, owner), &quotaUsage{amount})
		} else {
			qs.tx.delete(qs.usageKey(kind, owner))
		}
	}
}

// DocumentCharge is the size of a document or of a running upload, which counts against its owners.
type DocumentCharge struct {
	Key       int64
	Name      string // store and id of the document; empty for a running upload
	Bytes     int64
	ExpiresAt int64 // Unix milliseconds; 0 means never
	Owners    []quota.Owner
	InBucket  bool // object storage keeps an expired document until it is accessed
}

// Fields implements codec.Fields.
func (d *DocumentCharge) Fields(c *codec.Codec) {
	c.Int64(&d.Key)
	c.String(&d.Name)
	c.Int64(&d.Bytes)
	c.Int64(&d.ExpiresAt)
	codec.Slice(c, &d.Owners, ownerField)
	c.Bool(&d.InBucket)
}

func (qs *Quotas) namePrefix(name string) []byte {
	return appendString(qs.tx.prefix(tableDocumentChargeByName), name)
}

// AddCharge stores a new charge, adds it to its owners' usage and schedules its expiry.
func (qs *Quotas) AddCharge(d *DocumentCharge) {
	qs.tx.put(appendKey(qs.tx.prefix(tableDocumentCharge), d.Key), d)
	if d.Name != "" {
		qs.tx.putIndex(appendKey(qs.namePrefix(d.Name), d.Key))
	}
	if d.ExpiresAt != 0 {
		qs.tx.AddDue(Due{d.ExpiresAt, DueDocumentCharge, d.Key})
	}
	qs.AddUsage(quota.DocumentBytes, d.Owners, d.Bytes)
}

// ChargeKey returns the key of a document's charge, or 0 if it has none.
func (qs *Quotas) ChargeKey(name string) (key int64) {
	qs.tx.scan(qs.namePrefix(name), func(k, _ []byte) bool {
		key = lastKey(k)
		return false
	})
	return key
}

func (qs *Quotas) charge(key int64) *DocumentCharge {
	d := new(DocumentCharge)
	if !qs.tx.get(appendKey(qs.tx.prefix(tableDocumentCharge), key), d) {
		return nil
	}
	return d
}

// ExpireCharge removes the charge of an expired document. One in a bucket stays until its object has been deleted, and
// ExpiredCharges lists it.
func (qs *Quotas) ExpireCharge(key int64) {
	if d := qs.charge(key); d != nil && d.InBucket {
		qs.tx.putIndex(appendKey(qs.tx.prefix(tableExpiredCharge), key))
	} else {
		qs.RemoveCharge(key)
	}
}

// ExpiredCharges returns up to limit charges of expired documents in buckets.
func (qs *Quotas) ExpiredCharges(limit int) (charges []*DocumentCharge) {
	var keys []int64
	qs.tx.scan(qs.tx.prefix(tableExpiredCharge), func(k, _ []byte) bool {
		keys = append(keys, lastKey(k))
		return len(keys) < limit
	})
	for _, key := range keys {
		charges = append(charges, qs.charge(key))
	}
	return charges
}

// RemoveCharge reverses AddCharge. It does nothing if there is no such charge.
func (qs *Quotas) RemoveCharge(key int64) {
	d := qs.charge(key)
	if d == nil {
		return
	}
	qs.tx.delete(appendKey(qs.tx.prefix(tableDocumentCharge), key))
	if d.Name != "" {
		qs.tx.delete(appendKey(qs.namePrefix(d.Name), key))
	}
	if d.ExpiresAt != 0 {
		qs.tx.RemoveDue(Due{d.ExpiresAt, DueDocumentCharge, key})
		qs.tx.delete(appendKey(qs.tx.prefix(tableExpiredCharge), key))
	}
	qs.AddUsage(quota.DocumentBytes, d.Owners, -d.Bytes)
}
