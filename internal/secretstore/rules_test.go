package secretstore

import (
	"errors"
	"fmt"
	"slices"
	"testing"
)

func TestMostSpecificRuleDecidesTheTenants(t *testing.T) {
	store := Chain{Map{"OTHER": "", "SHOP_A": "", "shop_b": "", "SHOP_EU_A": "", "SHOP_EU_ALL": "", "SHOP_HOSTED": ""}}
	rules := Rules{
		{Names: []string{"SHOP_*"}, Tenants: []string{"north", "south"}},
		{Names: []string{"SHOP_EU_ALL"}, Tenants: []string{"*"}},
		{Names: []string{"SHOP_EU_*"}, Tenants: []string{"south"}},
		{Names: []string{"SHOP_HOSTED"}, Hosts: []string{"shop.test"}},
	}
	for range 2 {
		for tenant, want := range map[string]string{
			"<default>": "[OTHER SHOP_EU_ALL SHOP_HOSTED]",
			"north":     "[SHOP_A SHOP_EU_ALL shop_b]",
			"south":     "[SHOP_A SHOP_EU_A SHOP_EU_ALL shop_b]",
		} {
			if got, err := rules.ForTenant(store, tenant).Names(t.Context()); fmt.Sprint(got) != want || err != nil {
				t.Errorf("%s has %v, %v; want %s", tenant, got, err, want)
			}
		}
		slices.Reverse(rules)
	}
	if _, err := rules.ForTenant(store, "north").Lookup(t.Context(), "OTHER"); !errors.Is(err, ErrNotFound) {
		t.Errorf("another tenant's secret gives %v", err)
	}
}
