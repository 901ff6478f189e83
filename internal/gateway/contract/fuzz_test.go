package contract

import (
	"bytes"
	"encoding/json"
	"errors"
	"testing"
	"unicode/utf8"
)

// FuzzJSON checks that encoding/json accepts everything that the stricter CheckJSON accepts.
func FuzzJSON(f *testing.F) {
	for _, seed := range []string{`{"a":[1,-2.5e3,"x\n\u00e9\ud83d\ude00",true,false,null,{}]}`, `{"a":1,"a":2}`,
		`"\ud800"`, `01`, `1.`, `[1,]`, `{"\u0000":1}`, ` {} `, `[[[[`, "\"\xff\""} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		err := CheckJSON(data)
		if err != nil {
			var malformed *SyntaxError
			if !errors.As(err, &malformed) {
				t.Fatalf("an error of the type %T", err)
			}
			return
		}
		if !json.Valid(data) || !utf8.Valid(data) {
			t.Errorf("accepted invalid JSON: %q", data)
		}
	})
}

// FuzzDecode checks that decoding never panics, modifies its input or accepts invalid JSON.
func FuzzDecode(f *testing.F) {
	f.Add(createBody)
	f.Add(searchBody)
	for _, c := range invalidBodies {
		f.Add([]byte(c.body))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		for _, v := range []decodable{
			new(ProcessInstanceCreationInstruction), new(ProcessInstanceModificationInstruction), new(JobCompletionRequest),
			new(UserTaskUpdateRequest), new(AuthorizationRequest), new(JobSearchQuery),
		} {
			before := bytes.Clone(data)
			err := Decode(data, v)
			if !bytes.Equal(before, data) {
				t.Fatal("decoding changed the body")
			}
			var invalid *ValidationError
			if errors.As(err, &invalid) && (len(invalid.Violations) == 0 || len(invalid.Violations) > maxViolations) {
				t.Errorf("%d violations", len(invalid.Violations))
			}
			if err == nil && !json.Valid(data) {
				t.Errorf("accepted invalid JSON: %q", data)
			}
		}
	})
}

// FuzzFilter checks that every accepted search has a valid page, sort and conditions.
func FuzzFilter(f *testing.F) {
	f.Add(searchBody)
	f.Add([]byte(`{"filter":{"$or":[{"tags":["a"]},{}],"processInstanceKey":{"$notIn":["-1"]}},"page":{"before":"YQ=="}}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		v := new(ProcessInstanceSearchQuery)
		if Decode(data, v) != nil {
			return
		}
		if p := v.Paging(); p.Limit < 0 || p.Limit > maxLimit || p.CountOnly != (p.Limit == 0) {
			t.Errorf("limit %d", p.Limit)
		}
		for _, s := range v.Sorting() {
			if s.Field == "" {
				t.Error("a sort without a field")
			}
		}
		checkConditions(t, v.Conditions())
	})
}

func checkConditions(t *testing.T, conditions []Condition) {
	t.Helper()
	for _, c := range conditions {
		if c.Field == "" || c.Op == 0 || c.Op.String() == "?" {
			t.Errorf("condition %+v", c)
		}
		switch c.Op {
		case OpEq, OpNeq, OpLike, OpGt, OpGte, OpLt, OpLte:
			if len(c.Values) != 1 {
				t.Errorf("condition %+v", c)
			}
		}
		checkConditions(t, c.All)
		for _, group := range c.Any {
			checkConditions(t, group)
		}
	}
}
