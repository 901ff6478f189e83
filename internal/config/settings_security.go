package config

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// OIDC configures the OpenID Connect identity provider.
type OIDC struct {
	Issuer                                string
	JWKSetURL, AuthorizationURL, TokenURL string // optional; discovered by default
	EndSessionURL, UserInfoURL            string // optional; discovered by default
	SkipLogout, SkipUserInfo              bool
	AcceptIDTokens                        bool
	ClientID, ClientSecret                string
	RedirectURL                           string
	Scope, Audiences                      []string
	UsernameClaim, ClientClaim            string
	GroupsClaim                           string
	PreferUser                            bool
	ClockSkew                             Duration
}

// TLS holds the paths of PEM files and the client certificate policy.
type TLS struct {
	Certificate, Key string // empty for plain HTTP
	ClientCA         string // CA certificates that verify clients
	ClientAuth       string // None, Want or Need
	Off              bool   // ignore the other fields
}

// Values of TLS.ClientAuth: client certificates are not requested, verified if present, or required.
const (
	None = "none"
	Want = "want"
	Need = "need"
)

// securitySettings covers authentication, authorization and TLS.
var securitySettings = []setting{
	{
		name: "auth", flag: "auth", defaultValue: Auto,
		usage: "require authentication: on, off, or auto (on if an address or a proxy, CORS or TLS setting implies " +
			"remote callers)",
		set: enumSetter(func(c *Config) *string { return &c.Auth }, On, Off, Auto),
	},
	{
		name: "authorizations", flag: "authorizations", defaultValue: "true",
		usage: "check permissions when authentication is on; false gives every user full access",
		set:   negatedBoolSetter(func(c *Config) *bool { return &c.DisableAuthorizations }),
	},
	{
		name: "multi-tenancy", flag: "multi-tenancy", defaultValue: "false",
		aliases: []string{"camunda.security.multi-tenancy.checks-enabled", "camunda.multi-tenancy.enabled",
			"zeebe.broker.gateway.multi-tenancy.enabled"},
		usage: "isolate tenants: callers can access only their assigned tenants",
		set:   setMultiTenancy,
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
		name: "admin", flag: "admin", defaultValue: "",
		usage: "username:password of the first administrator (username only with OIDC); prefer TUTTI_ADMIN, because other " +
			"local users can see flags",
		set: setAdmin,
	},
	{
		name: "min-password-length",
		usage: "least number of characters in a new password; default: 8 if authentication is on and a setting implies " +
			"remote callers, otherwise 1",
		set: func(c *Config, value string) error {
			if c.MinPasswordLength = 0; value == "" {
				return nil
			}
			return intSetter(func(c *Config) *int { return &c.MinPasswordLength }, 1, 64)(c, value)
		},
	},
	{
		name: "auth-method", flag: "auth-method", defaultValue: "basic",
		aliases: []string{"camunda.security.authentication.method"},
		usage:   "authentication method: basic or oidc",
		set:     setAuthMethod,
	},
	oidcSetting("issuer", "issuer-uri", "issuer URL of the identity provider", func(o *OIDC) *string { return &o.Issuer }),
	oidcSetting("client-id", "client-id", "OAuth client ID of this server", func(o *OIDC) *string { return &o.ClientID }),
	oidcSetting("client-secret", "client-secret", "OAuth client secret", func(o *OIDC) *string { return &o.ClientSecret }),
	oidcSetting("redirect-uri", "redirect-uri", "login redirect URI; defaults to /sso-callback on the requested host",
		func(o *OIDC) *string { return &o.RedirectURL }),
	oidcListSetting("audiences", "audiences", "accepted token audiences; defaults to the client ID",
		func(o *OIDC) *[]string { return &o.Audiences }),
	{
		name: "oidc.accept-id-tokens", defaultValue: "false",
		usage: "accept ID tokens as bearer tokens, for providers such as Dex whose access tokens look the same",
		set:   boolSetter(func(c *Config) *bool { return &c.OIDC.AcceptIDTokens }),
	},
	oidcListSetting("scope", "scope", "scopes requested at login; defaults to openid, profile",
		func(o *OIDC) *[]string { return &o.Scope }),
	oidcSetting("username-claim", "username-claim", "name or JSONPath of the username claim; defaults to sub",
		func(o *OIDC) *string { return &o.UsernameClaim }),
	oidcSetting("client-id-claim", "client-id-claim", "claim that holds the client ID; if unset, all callers are users",
		func(o *OIDC) *string { return &o.ClientClaim }),
	{
		name:         "oidc.prefer-username",
		defaultValue: "false",
		aliases:      []string{"camunda.security.authentication.oidc.prefer-username-claim"},
		usage:        "treat a token with both claims as a user rather than a client",
		set:          boolSetter(func(c *Config) *bool { return &c.OIDC.PreferUser }),
	},
	oidcSetting("groups-claim", "groups-claim", "claim that holds the groups; if unset, Tutti manages groups",
		func(o *OIDC) *string { return &o.GroupsClaim }),
	oidcSetting("jwk-set-uri", "jwk-set-uri", "JWK set URL; discovered by default",
		func(o *OIDC) *string { return &o.JWKSetURL }),
	oidcSetting("authorization-uri", "authorization-uri", "authorization endpoint; discovered by default",
		func(o *OIDC) *string { return &o.AuthorizationURL }),
	oidcSetting("token-uri", "token-uri", "token endpoint; discovered by default",
		func(o *OIDC) *string { return &o.TokenURL }),
	oidcSetting("end-session-endpoint-uri", "end-session-endpoint-uri", "logout endpoint; discovered by default",
		func(o *OIDC) *string { return &o.EndSessionURL }),
	oidcSetting("user-info-uri", "user-info-uri", "UserInfo endpoint; discovered by default",
		func(o *OIDC) *string { return &o.UserInfoURL }),
	oidcFeature("idp-logout-enabled", "log users out at the identity provider too",
		func(o *OIDC) *bool { return &o.SkipLogout }),
	oidcFeature("user-info-enabled", "add the claims of the UserInfo endpoint at a browser login",
		func(o *OIDC) *bool { return &o.SkipUserInfo }),
	{
		name: "oidc.clock-skew", defaultValue: "60s", aliases: []string{"camunda.security.authentication.oidc.clock-skew"},
		usage: "allowed clock skew when validating tokens",
		set:   durationSetter(func(c *Config) *Duration { return &c.OIDC.ClockSkew }, false),
	},
	{
		name: "tls.certificate", flag: "tls-certificate", aliases: []string{"server.ssl.certificate"},
		usage: "PEM file with the server's certificate chain; enables HTTPS and disables plain HTTP",
		set:   optionalStringSetter(func(c *Config) *string { return &c.TLS.Certificate }),
	},
	{
		name: "tls.key", flag: "tls-key", aliases: []string{"server.ssl.certificate-private-key"},
		usage: "PEM file with the server's private key",
		set:   optionalStringSetter(func(c *Config) *string { return &c.TLS.Key }),
	},
	{
		name: "tls.client-ca", flag: "tls-client-ca", aliases: []string{"server.ssl.trust-certificate"},
		usage: "PEM file with the CA certificates that verify clients",
		set:   optionalStringSetter(func(c *Config) *string { return &c.TLS.ClientCA }),
	},
	{
		name: "tls.client-auth", flag: "tls-client-auth", defaultValue: None, aliases: []string{"server.ssl.client-auth"},
		usage: "client certificates: none, want (verified if present) or need (required)",
		set:   enumSetter(func(c *Config) *string { return &c.TLS.ClientAuth }, None, Want, Need),
	},
}

func oidcSetting(name, alias, usage string, field func(*OIDC) *string) setting {
	return setting{name: "oidc." + name, aliases: []string{"camunda.security.authentication.oidc." + alias}, usage: usage,
		set: optionalStringSetter(func(c *Config) *string { return field(&c.OIDC) })}
}

func oidcListSetting(name, alias, usage string, field func(*OIDC) *[]string) setting {
	return setting{name: "oidc." + name, aliases: []string{"camunda.security.authentication.oidc." + alias}, usage: usage,
		set: func(c *Config, value string) error {
			*field(&c.OIDC) = nil
			for _, v := range strings.FieldsFunc(value, func(r rune) bool { return r == ',' || r == ' ' }) {
				*field(&c.OIDC) = append(*field(&c.OIDC), v)
			}
			return nil
		}}
}

func optionalStringSetter(field func(*Config) *string) func(*Config, string) error {
	return func(c *Config, value string) error {
		*field(c) = strings.TrimSpace(value)
		return nil
	}
}

// setAuthMethod sets the authentication method. OIDC changes Auth from Auto to On.
func setAuthMethod(c *Config, value string) error {
	if err := enumSetter(func(c *Config) *string { return &c.AuthMethod }, "basic", "oidc")(c, value); err != nil {
		return err
	}
	if c.AuthMethod == "oidc" && c.Auth == Auto {
		c.Auth = On
	}
	return nil
}

// validateSecurity rejects inconsistent combinations of security settings.
func (c *Config) validateSecurity() error {
	if c.TLS.Off {
		c.TLS = TLS{ClientAuth: None}
	}
	switch t := c.TLS; {
	case c.AuthMethod == "oidc" && c.OIDC.Issuer == "":
		return errors.New("OIDC requires an issuer: set camunda.security.authentication.oidc.issuer-uri")
	case c.AuthMethod != "oidc" && c.Admin != "" && !strings.Contains(c.Admin, ":"):
		return errors.New("tutti.admin (TUTTI_ADMIN): expected username:password")
	case c.MultiTenancy && c.Auth == Off:
		return errors.New("multi-tenancy requires authentication: set --auth on or disable multi-tenancy")
	case (t.Certificate == "") != (t.Key == ""):
		return fmt.Errorf("TLS needs both a certificate and its key, found %q and %q", t.Certificate, t.Key)
	case t.Certificate == "" && (t.ClientCA != "" || t.ClientAuth != None):
		return errors.New("client certificates require TLS: set --tls-certificate and --tls-key")
	case t.ClientAuth != None && t.ClientCA == "":
		return errors.New("client certificates require a CA: set --tls-client-ca (server.ssl.trust-certificate)")
	}
	return nil
}

// setUnprotectedAPI maps Camunda 8's unprotected-api to Auth.
func setUnprotectedAPI(c *Config, value string) error {
	var open bool
	if err := boolSetter(func(*Config) *bool { return &open })(c, value); err != nil {
		return err
	}
	c.Auth = On
	if open {
		c.Auth = Off
	}
	return nil
}

// setAuthorizations applies Camunda 8's authorizations.enabled. Enabling it changes Auth from Auto to On.
func setAuthorizations(c *Config, value string) error {
	if err := negatedBoolSetter(func(c *Config) *bool { return &c.DisableAuthorizations })(c, value); err != nil {
		return err
	}
	if !c.DisableAuthorizations && c.Auth == Auto {
		c.Auth = On
	}
	return nil
}

// setMultiTenancy sets MultiTenancy. Enabling it changes Auth from Auto to On.
func setMultiTenancy(c *Config, value string) error {
	if err := boolSetter(func(c *Config) *bool { return &c.MultiTenancy })(c, value); err != nil {
		return err
	}
	if c.MultiTenancy && c.Auth == Auto {
		c.Auth = On
	}
	return nil
}

// setAdmin parses the initial administrator from "username:password".
func setAdmin(c *Config, value string) error {
	username, password, ok := strings.Cut(value, ":")
	if value != "" && (username == "" || ok && password == "") {
		return errors.New("expected username:password") // omit the value, which is secret
	}
	c.Admin = value
	return nil
}

// oidcFeature returns an OIDC setting that is true by default. skip returns the field that holds its negation.
func oidcFeature(name, usage string, skip func(*OIDC) *bool) setting {
	return setting{
		name: "oidc." + name, defaultValue: "true", usage: usage,
		aliases: []string{"camunda.security.authentication.oidc." + name},
		set: func(c *Config, value string) error {
			var enabled bool
			err := boolSetter(func(*Config) *bool { return &enabled })(c, value)
			*skip(&c.OIDC) = !enabled
			return err
		},
	}
}
