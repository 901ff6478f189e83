package rest

import (
	"net/url"
	"strconv"
	"testing"

	"github.com/golang-jwt/jwt/v5"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/cluster"
)

func TestUserIDsFromIdentityProviders(t *testing.T) {
	s, server, _ := openWithProvider(t, oidc.Config{Audiences: []string{"tutti"}})
	admin := s.withToken(server, jwt.MapClaims{"sub": "ada", "aud": "tutti"})
	admin.runScript(`
		POST /groups {"groupId":"crew","name":"Crew"} -> 201
		POST /tenants {"tenantId":"acme","name":"Acme"} -> 201
		PUT /groups/crew/users/a%0Ab -> 400 control characters
		PUT /groups/crew/users/a%FF -> 400`)
	for _, id := range []string{"auth0|64f", "a_b.com#EXT#@c.com", `DOMAIN\user`, "Jürgen M", "https://idp/u/1"} {
		user := s.withToken(server, jwt.MapClaims{"sub": id, "aud": "tutti"})
		for kind, name := range map[string]string{"groups": "crew", "roles": "connectors", "tenants": "acme"} {
			members := "/" + kind + "/" + name + "/users/"
			admin.expect(admin.send("PUT", members+url.PathEscape(id), ""), 204)
			admin.expect(admin.send("POST", members+"search", "{}"), 200, strconv.Quote(id))
			user.expect(user.send("GET", "/authentication/me", ""), 200, strconv.Quote(name))
			admin.expect(admin.send("DELETE", members+url.PathEscape(id), ""), 204)
		}
	}
}

func TestIDPattern(t *testing.T) {
	open(t, cluster.Options{}, APIOptions{}).runScript(`
		POST /users {"username":"jürgen","password":"x"} -> 400 may have letters
		POST /tenants {"tenantId":"zürich","name":"n"} -> 400 may have letters
		POST /users {"username":"a~b","password":"x"} -> 201
		DELETE /users/a~b -> 204`)
	pattern, err := identity.ParseIDPattern(`[\p{L}*:]+`)
	if err != nil {
		t.Fatal(err)
	}
	open(t, cluster.Options{IDPattern: pattern}, APIOptions{}).runScript(`
		POST /users {"username":"jürgen","password":"x"} -> 201
		POST /tenants {"tenantId":"zürich","name":"n"} -> 201
		PUT /tenants/zürich/users/jürgen -> 204
		POST /groups {"groupId":"büro","name":"n"} -> 201
		POST /mapping-rules {"mappingRuleId":"ä","name":"n","claimName":"c","claimValue":"v"} -> 201
		POST /roles {"roleId":"r2","name":"n"} -> 400 must match the pattern
		POST /roles {"roleId":"*","name":"n"} -> 400 wildcard
		POST /users {"username":"a:b","password":"x"} -> 400 must not contain ':'`)
}

func TestPartialWildcardsAreRejected(t *testing.T) {
	const grant = `POST /authorizations {"ownerType":"CLIENT","resourceType":"MESSAGE","permissionTypes":["CREATE"],`
	s := open(t, cluster.Options{}, APIOptions{})
	s.runScript(grant + `"ownerId":"robot","resourceId":"order-*"} -> 400 partial wildcards`)
	s.runScript(grant + `"ownerId":"*","resourceId":"order"} -> 400 'ownerId' does not support wildcards`)
	s.runScript(grant + `"ownerId":"robot","resourceId":"*"} -> 201`)
}

func TestNamesAreRestrictedOnCreationOnly(t *testing.T) {
	pattern, err := identity.ParseIDPattern(`.+`)
	if err != nil {
		t.Fatal(err)
	}
	fs := newStallingFS()
	s := open(t, cluster.Options{FS: fs, IDPattern: pattern}, APIOptions{})
	s.must("POST", "/tenants", `{"tenantId":"old@b+c","name":"n"}`)
	s.restarted(t, cluster.Options{FS: fs}).runScript(`
		PUT /tenants/old@b+c {"name":"renamed"} -> 200
		POST /tenants {"tenantId":"a@b","name":"n"} -> 400 any of _.- only
		POST /tenants {"tenantId":"a+b","name":"n"} -> 400 any of _.- only
		POST /tenants {"tenantId":"a_.-567890123456789012345678901","name":"n"} -> 201
		POST /tenants {"tenantId":"a_.-5678901234567890123456789012","name":"n"} -> 400 at most 31 characters, but has 32
		POST /cluster-variables/global {"name":"größe","value":1} -> 400 letters (A-Z, a-z), digits and any of
		GET /cluster-variables/global/größe -> 404`)
}
