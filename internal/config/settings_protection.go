package config

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// OIDC is what a server is told of an identity provider.
type OIDC struct {
	Issuer                      string
	KeysURL, LoginURL, TokenURL string // where its discovery does not say them
	ClientID, ClientSecret      string
	RedirectURL                 string
	Scope, Audiences            []string
	UsernameClaim, ClientClaim  string
	GroupsClaim                 string
	PreferUser                  bool
	Skew                        Duration
}

// TLS is what a server is told of certificates, all in PEM files.
type TLS struct {
	Certificate, Key string // of the server; empty: it speaks plain HTTP
	Clients          string // of those who sign the certificates of clients
	ClientAuth       string // None, Want or Need
	Off              bool   // the other settings do not count
}

// What the certificates of clients are: not asked for, looked at when there is one, or demanded.
const (
	None = "none"
	Want = "want"
	Need = "need"
)

// protectionSettings say who may use the server, and how they prove who they are.
var protectionSettings = []setting{
	{
		name: "auth", flag: "auth", fallback: Auto,
		usage: "who may use the API: on lets in only who logs in, off everybody, auto everybody on this machine only",
		set:   choice(func(c *Config) *string { return &c.Protection }, On, Off, Auto),
	},
	{
		name: "authorizations", flag: "authorizations", fallback: "true",
		usage: "with protection: callers may do only what authorizations give them; false lets everybody who logs in do everything",
		set:   not(func(c *Config) *bool { return &c.Unrestricted }),
	},
	{
		name: "multi-tenancy", flag: "multi-tenancy", fallback: "false",
		aliases: []string{"camunda.security.multi-tenancy.checks-enabled", "camunda.multi-tenancy.enabled", "zeebe.broker.gateway.multi-tenancy.enabled"},
		usage:   "keep tenants apart: callers meet only what belongs to theirs, and commands name the tenant that they are for",
		set:     tenants,
	},
	{
		name: "id-pattern", aliases: []string{"camunda.security.id-validation-pattern"},
		usage: "regular expression (RE2) for the ids of new users, groups, roles, tenants and mapping rules; " +
			"by default ASCII letters, digits and _~@.+- are allowed",
		set: func(c *Config, value string) error {
			c.IDPattern = value
			_, err := regexp.Compile(value)
			return err
		},
	},
	{
		name: "admin", flag: "admin", fallback: "",
		usage: "username:password of the first administrator, made where there is none; better set as TUTTI_ADMIN, as others see flags. With an identity provider the username there",
		set:   admin,
	},
	{
		name: "auth-method", flag: "auth-method", fallback: "basic",
		aliases: []string{"camunda.security.authentication.method"},
		usage:   "who knows the callers: basic: this cluster, by their passwords; oidc: an identity provider",
		set:     method,
	},
	oidcSetting("issuer", "issuer-uri", "address of the identity provider, as its tokens name it", func(o *OIDC) *string { return &o.Issuer }),
	oidcSetting("client-id", "client-id", "what the provider knows this cluster by", func(o *OIDC) *string { return &o.ClientID }),
	oidcSetting("client-secret", "client-secret", "the secret that goes with it", func(o *OIDC) *string { return &o.ClientSecret }),
	oidcSetting("redirect-uri", "redirect-uri", "where the provider sends browsers back to; left out: /sso-callback at the address that they came by", func(o *OIDC) *string { return &o.RedirectURL }),
	oidcList("audiences", "audiences", "for whom tokens must be, one of them; left out: anybody", func(o *OIDC) *[]string { return &o.Audiences }),
	oidcList("scope", "scope", "what a login asks for; left out: openid, profile", func(o *OIDC) *[]string { return &o.Scope }),
	oidcSetting("username-claim", "username-claim", "claim with the name of a user, its name or a JSONPath; left out: sub", func(o *OIDC) *string { return &o.UsernameClaim }),
	oidcSetting("client-id-claim", "client-id-claim", "claim with the name of a program; left out: all are users", func(o *OIDC) *string { return &o.ClientClaim }),
	{
		name: "oidc.prefer-username", fallback: "false", aliases: []string{"camunda.security.authentication.oidc.prefer-username-claim"},
		usage: "take a token with both claims for a user's, not for a program's",
		set:   boolean(func(c *Config) *bool { return &c.OIDC.PreferUser }),
	},
	oidcSetting("groups-claim", "groups-claim", "claim with the groups; left out: the cluster keeps groups", func(o *OIDC) *string { return &o.GroupsClaim }),
	oidcSetting("jwk-set-uri", "jwk-set-uri", "address of the provider's keys, where it does not tell it", func(o *OIDC) *string { return &o.KeysURL }),
	oidcSetting("authorization-uri", "authorization-uri", "address of the provider's login, where it does not tell it", func(o *OIDC) *string { return &o.LoginURL }),
	oidcSetting("token-uri", "token-uri", "address where the provider gives tokens, where it does not tell it", func(o *OIDC) *string { return &o.TokenURL }),
	{
		name: "oidc.clock-skew", fallback: "60s", aliases: []string{"camunda.security.authentication.oidc.clock-skew"},
		usage: "how far the provider's clock and this one may be apart",
		set:   duration(func(c *Config) *Duration { return &c.OIDC.Skew }, false),
	},
	{
		name: "tls.certificate", flag: "tls-certificate", aliases: []string{"server.ssl.certificate"},
		usage: "PEM file with the certificate of this server and those above it; with it the API is reached by https only",
		set:   optional(func(c *Config) *string { return &c.TLS.Certificate }),
	},
	{
		name: "tls.key", flag: "tls-key", aliases: []string{"server.ssl.certificate-private-key"},
		usage: "PEM file with the key of the certificate",
		set:   optional(func(c *Config) *string { return &c.TLS.Key }),
	},
	{
		name: "tls.client-ca", flag: "tls-client-ca", aliases: []string{"server.ssl.trust-certificate"},
		usage: "PEM file with the certificates of those who sign the certificates of clients",
		set:   optional(func(c *Config) *string { return &c.TLS.Clients }),
	},
	{
		name: "tls.client-auth", flag: "tls-client-auth", fallback: None, aliases: []string{"server.ssl.client-auth"},
		usage: "certificates of clients: none: not asked for; want: a false one is refused; need: nobody comes in without",
		set:   choice(func(c *Config) *string { return &c.TLS.ClientAuth }, None, Want, Need),
	},
}

func oidcSetting(name, alias, usage string, field func(*OIDC) *string) setting {
	return setting{name: "oidc." + name, aliases: []string{"camunda.security.authentication.oidc." + alias}, usage: usage,
		set: optional(func(c *Config) *string { return field(&c.OIDC) })}
}

func oidcList(name, alias, usage string, field func(*OIDC) *[]string) setting {
	return setting{name: "oidc." + name, aliases: []string{"camunda.security.authentication.oidc." + alias}, usage: usage,
		set: func(c *Config, value string) error {
			*field(&c.OIDC) = nil
			for _, v := range strings.FieldsFunc(value, func(r rune) bool { return r == ',' || r == ' ' }) {
				*field(&c.OIDC) = append(*field(&c.OIDC), v)
			}
			return nil
		}}
}

func optional(field func(*Config) *string) func(*Config, string) error {
	return func(c *Config, value string) error {
		*field(c) = strings.TrimSpace(value)
		return nil
	}
}

// method that has an identity provider needs a protected API to have an effect.
func method(c *Config, value string) error {
	if err := choice(func(c *Config) *string { return &c.Authentication }, "basic", "oidc")(c, value); err != nil {
		return err
	}
	if c.Authentication == "oidc" && c.Protection == Auto {
		c.Protection = On
	}
	return nil
}

// check finds what single settings cannot tell: protection that would not protect.
func (c *Config) check() error {
	if c.TLS.Off {
		c.TLS = TLS{ClientAuth: None}
	}
	switch t := c.TLS; {
	case c.Authentication == "oidc" && c.OIDC.Issuer == "":
		return errors.New("the authentication oidc needs an identity provider: set camunda.security.authentication.oidc.issuer-uri")
	case c.Authentication != "oidc" && c.Admin != "" && !strings.Contains(c.Admin, ":"):
		return errors.New("tutti.admin (TUTTI_ADMIN): expected username:password")
	case c.Tenants && c.Protection == Off:
		return errors.New("tenants can be kept apart only where callers are known: protect the API, or leave out camunda.security.multi-tenancy.checks-enabled")
	case (t.Certificate == "") != (t.Key == ""):
		return fmt.Errorf("TLS needs both a certificate and its key, found %q and %q", t.Certificate, t.Key)
	case t.Certificate == "" && (t.Clients != "" || t.ClientAuth != None):
		return errors.New("certificates of clients can be asked for only by TLS: set a certificate of the server")
	case t.ClientAuth != None && t.Clients == "":
		return errors.New("certificates of clients need somebody who signs them: set server.ssl.trust-certificate")
	}
	return nil
}

// unprotected is the opposite of protection.
func unprotected(c *Config, value string) error {
	var open bool
	if err := boolean(func(*Config) *bool { return &open })(c, value); err != nil {
		return err
	}
	c.Protection = On
	if open {
		c.Protection = Off
	}
	return nil
}

// authorizations that are asked for need a protected API to have an effect.
func authorizations(c *Config, value string) error {
	if err := not(func(c *Config) *bool { return &c.Unrestricted })(c, value); err != nil {
		return err
	}
	if !c.Unrestricted && c.Protection == Auto {
		c.Protection = On
	}
	return nil
}

// tenants that are to be kept apart need a protected API.
func tenants(c *Config, value string) error {
	if err := boolean(func(c *Config) *bool { return &c.Tenants })(c, value); err != nil {
		return err
	}
	if c.Tenants && c.Protection == Auto {
		c.Protection = On
	}
	return nil
}

func admin(c *Config, value string) error {
	username, password, ok := strings.Cut(value, ":")
	if value != "" && (username == "" || ok && password == "") {
		return errors.New("expected username:password") // without the value, which is a secret
	}
	c.Admin = value
	return nil
}
