package config

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/quota"
)

var quotaSettings = []setting{
	defaultQuota("tenant", quota.RequestRate, "requests per second of each tenant, per class of operations and node"),
	defaultQuota("tenant", quota.ActiveInstances, "active root process instances of each tenant"),
	defaultQuota("tenant", quota.DocumentBytes, "total size of the documents of each tenant"),
	defaultQuota("caller", quota.RequestRate,
		"requests per second of each user and client, per class of operations and node"),
	defaultQuota("caller", quota.ActiveInstances, "active root process instances that each user and client has started"),
	defaultQuota("caller", quota.DocumentBytes, "total size of the documents that each user and client has uploaded"),
}

func defaultQuota(owner string, kind quota.Kind, usage string) setting {
	return setting{
		name: "quotas." + owner + "." + string(kind), defaultValue: Off, usage: usage + `, or "off"`,
		set: func(c *Config, value string) error {
			if owner == "tenant" {
				return setQuota(&c.Quotas.Tenant, kind, value, 0)
			}
			return setQuota(&c.Quotas.Caller, kind, value, 0)
		},
	}
}

const (
	quotaOverridesPrefix = "tutti.quotas.overrides"
	maxQuotaOverrides    = 1000
	maxQuotaCount        = 1_000_000_000
)

// setQuota parses one limit. off is the number that stands for Off.
func setQuota(l *quota.Limits, kind quota.Kind, value string, off int64) (err error) {
	field := map[quota.Kind]*int64{
		quota.RequestRate: &l.RequestRate, quota.ActiveInstances: &l.ActiveInstances, quota.DocumentBytes: &l.DocumentBytes,
	}[kind]
	switch value = strings.TrimSpace(value); {
	case strings.EqualFold(value, Off):
		*field = off
	case kind == quota.DocumentBytes:
		if *field, err = ParseSize(value); err != nil || *field < 1024 {
			return fmt.Errorf(`expected a size of at least 1KB, such as 10GB, or "off", found %q`, shorten(value))
		}
	default:
		if *field, err = strconv.ParseInt(value, 10, 64); err != nil || *field < 1 || *field > maxQuotaCount {
			return fmt.Errorf(`expected a whole number from 1 to %d, or "off", found %q`, maxQuotaCount, shorten(value))
		}
	}
	return nil
}

// quotaOverride is an entry of tutti.quotas.overrides. They are a list, because keys do not preserve the case of ids.
type quotaOverride struct {
	ids    map[string]string // by "tenant", "user" or "client"
	limits quota.Limits
}

// applyQuotaKey applies k if it is below tutti.quotas, and reports whether it is. An unknown key is an error, because a
// misspelled quota would limit nothing.
func (c *Config) applyQuotaKey(k key) (handled bool, err error) {
	if !hasKeyPrefix(k.normalized, "tutti.quotas") {
		return false, nil
	}
	const kinds = "request-rate, active-instances or document-bytes"
	if !hasKeyPrefix(k.normalized, quotaOverridesPrefix) {
		return true, fmt.Errorf("expected overrides, or tenant or caller with %s", kinds)
	}
	number, field, _ := strings.Cut(strings.TrimPrefix(k.normalized, quotaOverridesPrefix+"."), ".")
	at, err := strconv.Atoi(number)
	if err != nil || at < 0 || at >= maxQuotaOverrides {
		return true, fmt.Errorf("expected a list of at most %d overrides, indexed from 0", maxQuotaOverrides)
	}
	for len(c.quotaOverrides) <= at {
		c.quotaOverrides = append(c.quotaOverrides, quotaOverride{ids: map[string]string{}})
	}
	o := &c.quotaOverrides[at]
	if field == "tenant" || field == "user" || field == "client" {
		o.ids[field] = k.value
		return true, nil
	}
	for _, kind := range []quota.Kind{quota.RequestRate, quota.ActiveInstances, quota.DocumentBytes} {
		if normalize(string(kind)) == strings.ReplaceAll(field, ".", "") { // environment variables have no dashes
			return true, setQuota(&o.limits, kind, k.value, quota.Unlimited)
		}
	}
	return true, fmt.Errorf("expected tenant, user, client, %s, found %q", kinds, shorten(field))
}

// completeQuotas validates the overrides and adds them to c.Quotas.
func (c *Config) completeQuotas() error {
	byType := map[string]*map[string]quota.Limits{
		"tenant": &c.Quotas.Tenants, "user": &c.Quotas.Users, "client": &c.Quotas.Clients,
	}
	for i, o := range c.quotaOverrides {
		if len(o.ids) != 1 || o.limits == (quota.Limits{}) {
			return fmt.Errorf("%s.%d: expected exactly one of tenant, user and client, and at least one limit",
				quotaOverridesPrefix, i)
		}
		for ownerType, id := range o.ids {
			overrides := byType[ownerType]
			if _, exists := (*overrides)[id]; exists {
				return fmt.Errorf("%s.%d: the %s %q already has an override: merge them", quotaOverridesPrefix, i,
					ownerType, shorten(id))
			}
			if *overrides == nil {
				*overrides = map[string]quota.Limits{}
			}
			(*overrides)[id] = o.limits
		}
	}
	return nil
}
