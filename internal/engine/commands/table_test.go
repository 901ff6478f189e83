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

// TestEveryCommandIsInTable finds the types with an Execute method in the source of all engine packages.
func TestEveryCommandIsInTable(t *testing.T) {
	inTable := map[string]bool{}
	for command := range table {
		inTable[command.Elem().String()] = true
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
			if name := file.Name.Name + "." + method.Recv.List[0].Type.(*ast.StarExpr).X.(*ast.Ident).Name; !inTable[name] {
				t.Errorf("%s: the command %s is missing from the command table: add a row in table.go", f, name)
			}
		}
	}
	if found != len(table) {
		t.Errorf("the package has %d commands, the table %d", found, len(table))
	}
}

func TestTableOperationsExistInContract(t *testing.T) {
	for _, cmd := range sampleCommands() {
		traits := TraitsOf(cmd)
		if traits.Operation == "" {
			continue
		}
		if !slices.ContainsFunc(contract.Operations[:], func(o contract.Operation) bool { return o.ID == traits.Operation }) {
			t.Errorf("%T has the operation %q, which is not in the contract", cmd, traits.Operation)
		}
		if traits.Route.To == Internal {
			t.Errorf("%T has the operation %q, but no route", cmd, traits.Operation)
		}
	}
}

// sampleCommands returns a command for every operation in the table.
func sampleCommands() (list []engine.Command) {
	several := map[reflect.Type]bool{}
	add := func(commands ...engine.Command) {
		for _, cmd := range commands {
			several[reflect.TypeOf(cmd)] = true
		}
		list = append(list, commands...)
	}
	for _, change := range []globaltables.Change{globaltables.Create, globaltables.Update, globaltables.Delete} {
		add(&globaltables.ChangeClusterVariable{Change: change},
			&globaltables.ChangeClusterVariable{Change: change, Tenant: "here"}, &globaltables.ChangeUser{Change: change},
			&globaltables.ChangeMappingRule{Change: change}, &globaltables.ChangeAuthorization{Change: change},
			&globaltables.ChangeGlobalListener{Change: change})
		for _, container := range []identity.Type{identity.TypeGroup, identity.TypeRole, identity.TypeTenant} {
			add(&globaltables.ChangeContainer{Change: change, Container: identity.Container{Ref: identity.Ref{Type: container}}})
			for _, member := range []identity.Type{identity.TypeUser, identity.TypeClient, identity.TypeMappingRule,
				identity.TypeGroup, identity.TypeRole} {
				if change != globaltables.Update && container != member &&
					(container != identity.TypeGroup || member != identity.TypeRole) {
					add(&globaltables.ChangeMembership{
						Change:        change,
						Membership:    identity.Membership{Member: identity.Ref{Type: member}, Container: identity.Ref{Type: container}},
						ExternalTypes: nil,
					})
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

func TestAuditedOperationsHaveCommands(t *testing.T) {
	hasCommand := map[string]bool{}
	for _, cmd := range sampleCommands() {
		hasCommand[TraitsOf(cmd).Operation] = true
	}
	for operation := range audit.Actions {
		if !hasCommand[operation] {
			t.Errorf("%s is audited, but no command has that operation", operation)
		}
	}
}

func TestTenantsOfCoversEveryTenantField(t *testing.T) {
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
			t.Errorf("%s has the tenants %v, want red", command.Elem().Name(), got)
		}
	}
	if found < 8 {
		t.Errorf("only %d commands name a tenant", found)
	}
}
