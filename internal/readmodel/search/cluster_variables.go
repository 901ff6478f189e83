package search

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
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

// ClusterValues returns the global cluster variables and those of a tenant, without keys and metadata. It checks no
// permissions, because every expression of the tenant can read them.
func (v *View) ClusterValues(ctx context.Context, tenant string) (visible []*record.ClusterVariable, err error) {
	const query = "SELECT t.name, t.value, t.has_secrets FROM cluster_variable t"
	err = v.inTransaction(ctx, projection.Lookup, "reading cluster variables", func(s *snapshot) error {
		for _, scope := range []string{"", tenant} {
			where, args := v.whereTenant(scope)
			err := s.rows(query+where, args, func(scan func(...any) error) error {
				r := &record.ClusterVariable{TenantID: scope}
				visible = append(visible, r)
				return scan(&r.Name, &r.Value, &r.HasSecrets)
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	return visible, err
}

// writeMetadataCondition writes a condition on the metadata entry c.Name. Operands are JSON, except for patterns.
// Strings and numbers never match each other, and a missing entry matches only negated conditions.
func writeMetadataCondition(b *builder, c Condition) error {
	values, err := bindAll(c, kindString)
	if err != nil {
		return err
	}
	if c.Op == Neq || c.Op == NotIn || c.Op == Exists && values[0].v == int64(0) {
		b.WriteString("NOT ")
	}
	b.WriteString("EXISTS (SELECT 1 FROM " + sqlite.ObjectTable("t.metadata") + " m WHERE m.key = ")
	b.param(c.Name)
	switch c.Op {
	case Exists:
	case Like:
		b.WriteString(" AND ")
		writeLike(b, "m.string", values[0].v.(string))
	case Eq, Neq, In, NotIn:
		var texts, numbers []any
		for _, v := range values {
			encoded := v.v.(string)
			if !json.Valid([]byte(encoded)) {
				return &FieldError{c.Field + "." + c.Name, fmt.Sprintf("%s requires JSON, but has %s", c.Op, encoded)}
			}
			var text *string
			if number, err := parseNumber(encoded); err == nil {
				numbers = append(numbers, number)
			} else if json.Unmarshal([]byte(encoded), &text) == nil && text != nil {
				texts = append(texts, *text)
			}
		}
		b.WriteString(" AND (m.string IN ")
		b.params(texts)
		b.WriteString(" OR m.number IN ")
		b.params(numbers)
		b.WriteByte(')')
	default:
		limit, err := parseNumber(values[0].v.(string))
		if err != nil {
			return &FieldError{c.Field + "." + c.Name, fmt.Sprintf("%s requires a number, but has %s", c.Op, values[0].v)}
		}
		b.WriteString(" AND ")
		writeComparison(b, "m.number", kindNumber, c.Op, []operand{{v: limit}})
	}
	b.WriteByte(')')
	return nil
}

// parseNumber returns a JSON number as an int64 if possible, and otherwise as a float64.
func parseNumber(encoded string) (any, error) {
	number := json.Number(strings.TrimSpace(encoded))
	if n, err := number.Int64(); err == nil {
		return n, nil
	}
	return number.Float64()
}
