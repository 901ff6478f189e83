package local

import (
	"fmt"
)

// PhysicalTenant is the id of the only physical tenant. In Camunda 8, each physical tenant is an isolated engine.
const PhysicalTenant = "default"

// CheckPhysicalTenant returns an error unless id is PhysicalTenant. Serving another id would mix data that the caller
// believes to be isolated.
func CheckPhysicalTenant(id string) error {
	if id == PhysicalTenant {
		return nil
	}
	return fmt.Errorf("the physical tenant %.100q does not exist: a Tutti cluster has only %q; "+
		"run another cluster to isolate data", id, PhysicalTenant)
}
