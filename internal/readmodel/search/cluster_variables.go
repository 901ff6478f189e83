package search

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// ClusterVariables searches cluster variables. Values are truncated as in Variables unless fullValues is true.
func (v *View) ClusterVariables(ctx context.Context, q Query, fullValues bool) (Result[record.ClusterVariable], error) {
	if fullValues {
		return find(ctx, v, fullClusterVariables, q, nil)
	}
	return find(ctx, v, clusterVariables, q, nil)
}

// ClusterVariable returns a variable with its full value, or ErrNotFound. An empty tenant selects the global scope.
func (v *View) ClusterVariable(ctx context.Context, tenant, name string) (*record.ClusterVariable, error) {
	if tenant != "" && !v.access.Tenants.Has(tenant) {
		return nil, ErrNotFound
	}
	where, args := v.whereTenant(tenant)
	found, err := selectOne(ctx, v, "cluster variable", projection.ClusterVariables, where+" AND t.name = ?",
		append(args, name)...)
	if err == nil && !v.access.Permissions[ReadClusterVariable].Has(name) {
		return nil, &ForbiddenError{ReadClusterVariable, name}
	}
	return found, err
}

func (v *View) whereTenant(tenant string) (where string, args []any) {
	if tenant == "" {
		return " WHERE t.tenant IS NULL", nil
	}
	return " WHERE t.tenant = ?", []any{v.dict().Number(tenant)}
}

// ClusterValues returns the global cluster variables and those of a tenant, by name. It checks no permissions, because
// every expression of the tenant can read them.
func (v *View) ClusterValues(ctx context.Context, tenant string) (all, own map[string][]byte, err error) {
	all, own = map[string][]byte{}, map[string][]byte{}
	err = v.inTransaction(ctx, projection.Lookup, "reading cluster variables", func(s *snapshot) error {
		for of, values := range map[string]map[string][]byte{"": all, tenant: own} {
			where, args := v.whereTenant(of)
			err := s.rows("SELECT t.name, t.value FROM cluster_variable t"+where, args, func(scan func(...any) error) error {
				var name string
				var value []byte
				err := scan(&name, &value)
				values[name] = value
				return err
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	return all, own, err
}
