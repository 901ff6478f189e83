package tutti

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/quota"
)

// Quotas limits tenants and callers; see docs/quotas.md. The zero value has no limits. The fields Tenant and Caller are
// the defaults for each tenant and for each user and client. The maps Tenants, Users and Clients override them by id,
// and must not be modified while the cluster is open.
type Quotas = quota.Config

// QuotaLimits has the fields RequestRate (per second), ActiveInstances and DocumentBytes. Zero means no limit in a
// default, and the default's limit in an override.
type QuotaLimits = quota.Limits

// Unlimited is the value of [QuotaLimits] with which an override removes a default limit.
const Unlimited = quota.Unlimited

func (o *Options) validateQuotas() error {
	s := quota.Server{HasAuthentication: o.Protected, HasOIDC: o.OIDC != nil}
	if !o.Tenants {
		s.OnlyTenant = engine.DefaultTenant
	}
	return o.Quotas.Validate(s)
}
