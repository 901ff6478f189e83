package connector

import (
	"net/netip"
	"strings"
	"testing"
)

func TestPublicOnlyPolicyReachesPrivateAddressesThroughTheAllowlist(t *testing.T) {
	for _, c := range []struct {
		allow, address string
		isAllowed      bool
	}{
		{"", "8.8.8.8", true},
		{"", "2606:4700::1", true},
		{"", "127.0.0.1", false},
		{"", "::1", false},
		{"", "10.1.2.3", false},
		{"", "192.168.0.1", false},
		{"", "100.64.0.1", false},
		{"", "fd00::1", false},
		{"", "::ffff:10.1.2.3", false},
		{"", "64:ff9b::10.1.2.3", false},
		{"", "2002:a01:203::", false},
		{"10.1.0.0/16", "10.1.2.3", true},
		{"10.1.0.0/16", "10.2.2.3", false},
		{"crm.test", "10.1.2.3", true},
	} {
		policy := EgressPolicy{IsPublicOnly: true}
		policy.Allow, _ = ParseHosts(strings.Fields(c.allow))
		if err := policy.check("crm.test", netip.AddrPortFrom(netip.MustParseAddr(c.address), 80)); (err == nil) !=
			c.isAllowed {
			t.Errorf("%+v: got %v", c, err)
		}
	}
	if policy := (EgressPolicy{IsPublicOnly: true}); !policy.dependsOnAddress("crm.test") {
		t.Error("a proxy would resolve the name itself, possibly to a private address")
	}
}
