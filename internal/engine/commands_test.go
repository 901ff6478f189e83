package engine

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// TestEveryCommandStandsInTheTable reads the package for types that can be executed, and looks each up.
func TestEveryCommandStandsInTheTable(t *testing.T) {
	stands := map[string]bool{}
	for command := range commands {
		stands[command.Elem().Name()] = true
	}
	files, err := os.ReadDir(".")
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, f := range files {
		if !strings.HasSuffix(f.Name(), ".go") || strings.HasSuffix(f.Name(), "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), f.Name(), nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range file.Decls {
			method, ok := d.(*ast.FuncDecl)
			if !ok || method.Recv == nil || method.Name.Name != "execute" {
				continue
			}
			found++
			if name := method.Recv.List[0].Type.(*ast.StarExpr).X.(*ast.Ident).Name; !stands[name] {
				t.Errorf("%s: the command %s does not stand in the table of commands: give it a row in commands.go", f.Name(), name)
			}
		}
	}
	if found != len(commands) {
		t.Errorf("the package has %d commands, the table %d", found, len(commands))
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
		if traits.Route.To == Inside {
			t.Errorf("%T carries out %q, but has no way in", cmd, traits.Operation)
		}
	}
}

// samples are commands for all operations that the table knows.
func samples() (list []Command) {
	several := map[reflect.Type]bool{}
	add := func(commands ...Command) {
		for _, cmd := range commands {
			several[reflect.TypeOf(cmd)] = true
		}
		list = append(list, commands...)
	}
	for _, change := range []Change{Create, Update, Delete} {
		add(&ChangeClusterVariable{Change: change}, &ChangeClusterVariable{Change: change, Tenant: "here"}, &ChangeUser{Change: change},
			&ChangeMappingRule{Change: change}, &ChangeAuthorization{Change: change}, &ChangeGlobalListener{Change: change})
		for _, body := range []identity.Type{identity.IsGroup, identity.IsRole, identity.IsTenant} {
			add(&ChangeBody{Change: change, Body: identity.Body{Ref: identity.Ref{Type: body}}})
			for _, member := range []identity.Type{identity.IsUser, identity.IsClient, identity.IsMappingRule, identity.IsGroup, identity.IsRole} {
				if change != Update && body != member && (body != identity.IsGroup || member != identity.IsRole) {
					add(&ChangeMembership{change, identity.Membership{Member: identity.Ref{Type: member}, Body: identity.Ref{Type: body}}, nil})
				}
			}
		}
	}
	for kind := range operations {
		add(&CreateBatch{Type: kind})
	}
	for command := range commands {
		if !several[command] {
			list = append(list, reflect.New(command.Elem()).Interface().(Command))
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
	for operation := range audited {
		if !carried[operation] {
			t.Errorf("the audit log keeps %s, which no command carries out", operation)
		}
	}
}

// TestCommandsTellTheirTenant gives each command that has room for one a tenant, and looks whether it is asked about.
func TestCommandsTellTheirTenant(t *testing.T) {
	found := 0
	for command := range commands {
		cmd := reflect.New(command.Elem())
		if f := cmd.Elem().FieldByName("Tenant"); f.IsValid() {
			f.SetString("red")
		} else if f := cmd.Elem().FieldByName("Tenants"); f.IsValid() {
			f.Set(reflect.ValueOf([]string{"red"}))
		} else {
			continue
		}
		found++
		if got := tenantsOf(cmd.Interface().(Command)); !slices.Equal(got, []string{"red"}) {
			t.Errorf("%s for the tenant red is taken to be for %v", command.Elem().Name(), got)
		}
	}
	if found < 8 {
		t.Errorf("only %d commands name a tenant", found)
	}
}

// Where it is asked for, a process has one active instance for each business id. It may be reused when that has ended, another process may have it too, and whoever
// had it before the setting counts.
func TestABusinessIDIsThereOnce(t *testing.T) {
	w := newWorld(1)
	for _, id := range []string{"p", "q"} {
		if _, refused, err := w.deploy(fileOf(t, id+".bpmn", "process "+id+"\nstart s -> service a type=a -> end e\nprocess "+id+"caller\nstart cs -> call c process="+id+" -> end ce")); err != nil || refused != nil {
			t.Fatal(err, refused)
		}
	}
	create := func(process, business string) (int64, string) {
		r := w.replies[w.send(1, &CreateInstance{ProcessID: process, Version: -1, Business: business})[0]]
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		if r.refused != nil {
			return 0, string(r.refused.Code)
		}
		return r.value.(*Created).Key, ""
	}
	old, _ := create("p", "b")
	if _, refused := create("p", "b"); refused != "" {
		t.Error("business ids are unique though nobody asked for that: ", refused)
	}
	w.parts[0].e.opts.UniqueBusinessIDs = true
	for _, c := range []struct{ process, business, want string }{{"p", "b", "ALREADY_EXISTS"}, {"p", "", ""}, {"p", "", ""}, {"p", "c", ""}, {"q", "b", ""}, {"q", "b", "ALREADY_EXISTS"},
		{"qcaller", "b", ""}} {
		if _, refused := create(c.process, c.business); refused != c.want {
			t.Errorf("%s with %q: %q, want %q", c.process, c.business, refused, c.want)
		}
	}
	target := w.parts[0].tx().DefinitionVersion(DefaultTenant, "q", -1).Key
	for _, p := range takePicture(w.parts[0]).processes {
		if p.ProcessID == "p" && p.Business == "c" {
			w.send(1, &MigrateInstance{Key: p.Key, Target: target, Mapping: []Mapped{{"a", "a"}}})
		}
	}
	w.send(1, &CancelInstance{Key: old})
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ process, business, want string }{{"p", "c", ""}, {"q", "c", "ALREADY_EXISTS"}, {"p", "b", "ALREADY_EXISTS"}} {
		if _, refused := create(c.process, c.business); refused != c.want {
			t.Errorf("behind a migration, and with one of two ended, %s with %q: %q, want %q", c.process, c.business, refused, c.want)
		}
	}
	if left, err := w.clear(); err != nil || len(left) > 0 {
		t.Error(err, left)
	}
	if _, refused := create("p", "b"); refused != "" {
		t.Error("when all have ended: ", refused)
	}
}

// A job whose variables fit into no answer holds up no other: it waits behind an incident until they are smaller.
func TestAJobThatFitsIntoNoAnswer(t *testing.T) {
	w := newWorld(1)
	if _, refused, err := w.deploy(fileOf(t, "p.bpmn", "process p\nstart s -> service a type=a -> end e")); err != nil || refused != nil {
		t.Fatal(err, refused)
	}
	big := w.replies[w.send(1, &CreateInstance{ProcessID: "p", Version: -1, Variables: []byte(`{"x":"` + strings.Repeat("x", maxActivationBytes) + `"}`)})[0]].value.(*Created).Key
	w.send(1, &CreateInstance{ProcessID: "p", Version: -1})
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	activate := func() int {
		r := w.replies[w.send(1, &ActivateJobs{Type: "a", Worker: "w", Timeout: 60_000, Max: 10})[0]]
		if r.refused != nil {
			t.Fatal(r.refused)
		}
		return len(r.value.(*Activated).Jobs)
	}
	if got := activate(); got != 1 {
		t.Errorf("%d jobs are activated beside the big one", got)
	}
	incidents := takePicture(w.parts[0]).incidents
	if len(incidents) != 1 {
		t.Fatalf("there are %d incidents", len(incidents))
	}
	w.send(1, &SetVariables{Scope: big, Variables: []byte(`{"x":1}`)})
	for key, i := range incidents {
		if i.ErrorType != "MESSAGE_SIZE_EXCEEDED" {
			t.Errorf("the incident is %+v", i)
		}
		w.send(1, &ResolveIncident{Key: key})
	}
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	if got := activate(); got != 1 {
		t.Errorf("%d jobs are activated when the variables are small", got)
	}
}
