package state

import "github.com/tutti-io/tutti/internal/engine/record"

// Incident returns an active incident, or nil.
func (tx *Tx) Incident(key int64) *record.Incident {
	i := new(record.Incident)
	if !tx.get(appendKey(tx.prefix(tableIncident), key), i) {
		return nil
	}
	return i
}

// PutIncident writes an incident.
func (tx *Tx) PutIncident(i *record.Incident) { tx.put(appendKey(tx.prefix(tableIncident), i.Key), i) }

// DeleteIncident removes an incident.
func (tx *Tx) DeleteIncident(key int64) { tx.delete(appendKey(tx.prefix(tableIncident), key)) }
