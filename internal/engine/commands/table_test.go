package commands

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// TestEveryCommandStandsInTheTable reads the package for types that can be executed, and looks each up.
func TestEveryCommandStandsInTheTable(t *testing.T) {
	stands := map[string]bool{}
	for command := range table {
		stands[command.Elem().String()] = true
	}
	var files []string
	err := filepath.WalkDir("..", func(path string, _ os.DirEntry, err error) error {
		files = append(files, path)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, f := range files {
		if !strings.HasSuffix(f, ".go") || strings.HasSuffix(f, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), f, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range file.Decls {
			method, ok := d.(*ast.FuncDecl)
			if !ok || method.Recv == nil || method.Name.Name != "Execute" {
				continue
			}
			found++
			if name := file.Name.Name + "." + method.Recv.List[0].Type.(*ast.StarExpr).X.(*ast.Ident).Name; !stands[name] {
				t.Errorf("%s: the command %s does not stand in the table of commands: give it a row in commands.go", f, name)
			}
		}
	}
	if found != len(table) {
		t.Errorf("the package has %d commands, the table %d", found, len(table))
	}
}

// TestTheTableNamesOperationsOfTheContract asks the commands, as good as empty, what they carry out.
func TestTheTableNamesOperationsOfTheContract(t *testing.T) {
	for _, cmd := range samples() {
		traits := TraitsOf(cmd)
		if traits.Operation == "" {
			continue
		}
		if !slices.ContainsFunc(contract.Operations[:], func(o contract.Operation) bool { return o.ID == traits.Operation }) {
			t.Errorf("%T carries out %q, which is no operation of the contract", cmd, traits.Operation)
		}
		if traits.Route.To == Internal {
			t.Errorf("%T carries out %q, but has no way in", cmd, traits.Operation)
		}
	}
}

// samples are commands for all operations that the table knows.
func samples() (list []engine.Command) {
	several := map[reflect.Type]bool{}
	add := func(commands ...engine.Command) {
		for _, cmd := range commands {
			several[reflect.TypeOf(cmd)] = true
		}
		list = append(list, commands...)
	}
	for _, change := range []globaltables.Change{globaltables.Create, globaltables.Update, globaltables.Delete} {
		add(&globaltables.ChangeClusterVariable{Change: change}, &globaltables.ChangeClusterVariable{Change: change, Tenant: "here"}, &globaltables.ChangeUser{Change: change},
			&globaltables.ChangeMappingRule{Change: change}, &globaltables.ChangeAuthorization{Change: change}, &globaltables.ChangeGlobalListener{Change: change})
		for _, body := range []identity.Type{identity.IsGroup, identity.IsRole, identity.IsTenant} {
			add(&globaltables.ChangeBody{Change: change, Body: identity.Body{Ref: identity.Ref{Type: body}}})
			for _, member := range []identity.Type{identity.IsUser, identity.IsClient, identity.IsMappingRule, identity.IsGroup, identity.IsRole} {
				if change != globaltables.Update && body != member && (body != identity.IsGroup || member != identity.IsRole) {
					add(&globaltables.ChangeMembership{Change: change, Membership: identity.Membership{Member: identity.Ref{Type: member}, Body: identity.Ref{Type: body}}, ExternalTypes: nil})
				}
			}
		}
	}
	for kind := range batchop.CreateOperations {
		add(&batchop.Create{Type: kind})
	}
	for command := range table {
		if !several[command] {
			list = append(list, reflect.New(command.Elem()).Interface().(engine.Command))
		}
	}
	return list
}

// TestTheAuditLogKnowsItsOperations looks for names in its table that no command has.
func TestTheAuditLogKnowsItsOperations(t *testing.T) {
	carried := map[string]bool{}
	for _, cmd := range samples() {
		carried[TraitsOf(cmd).Operation] = true
	}
	for operation := range audit.Actions {
		if !carried[operation] {
			t.Errorf("the audit log keeps %s, which no command carries out", operation)
		}
	}
}

// TestCommandsTellTheirTenant gives each command that has room for one a tenant, and looks whether it is asked about.
func TestCommandsTellTheirTenant(t *testing.T) {
	found := 0
	for command := range table {
		cmd := reflect.New(command.Elem())
		if f := cmd.Elem().FieldByName("Tenant"); f.IsValid() {
			f.SetString("red")
		} else if f := cmd.Elem().FieldByName("Tenants"); f.IsValid() {
			f.Set(reflect.ValueOf([]string{"red"}))
		} else {
			continue
		}
		found++
		if got := tenantsOf(cmd.Interface().(engine.Command)); !slices.Equal(got, []string{"red"}) {
			t.Errorf("%s for the tenant red is taken to be for %v", command.Elem().Name(), got)
		}
	}
	if found < 8 {
		t.Errorf("only %d commands name a tenant", found)
	}
}
