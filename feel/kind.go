package feel

// Kind is the type of a Value.
type Kind uint8

// The kinds of FEEL values. Local and zoned times are both KindTime, local and zoned date-times both KindDateTime.
const (
	KindNull Kind = iota
	KindBoolean
	KindNumber
	KindString
	KindDate
	KindTime
	KindDateTime
	KindDayTimeDuration
	KindYearMonthDuration
	KindList
	KindContext
	KindRange
	KindFunction

	// kindFailure marks a failed subexpression. It propagates until a construct converts it to null, and never leaves this
	// package.
	kindFailure
)

var kindNames = [...]string{
	KindNull:              "null",
	KindBoolean:           "boolean",
	KindNumber:            "number",
	KindString:            "string",
	KindDate:              "date",
	KindTime:              "time",
	KindDateTime:          "date and time",
	KindDayTimeDuration:   "days and time duration",
	KindYearMonthDuration: "years and months duration",
	KindList:              "list",
	KindContext:           "context",
	KindRange:             "range",
	KindFunction:          "function",
	kindFailure:           "error",
}

// String returns the FEEL type name, as used by `instance of`.
func (k Kind) String() string {
	if int(k) < len(kindNames) {
		return kindNames[k]
	}
	return "unknown"
}

var typeNames = [...]string{
	KindNull:              "NULL",
	KindBoolean:           "BOOLEAN",
	KindNumber:            "NUMBER",
	KindString:            "STRING",
	KindDate:              "DATE",
	KindTime:              "UNKNOWN",
	KindDateTime:          "DATE_TIME",
	KindDayTimeDuration:   "DURATION",
	KindYearMonthDuration: "PERIOD",
	KindList:              "ARRAY",
	KindContext:           "OBJECT",
	KindRange:             "UNKNOWN",
	KindFunction:          "UNKNOWN",
}

// TypeName returns the type name used in incidents and the API: "STRING", "NUMBER", "BOOLEAN", "ARRAY", "OBJECT",
// "DURATION", "PERIOD", "DATE", "DATE_TIME" or "NULL". Times, functions and ranges are "UNKNOWN".
func (v Value) TypeName() string {
	if int(v.kind) < len(typeNames) {
		return typeNames[v.kind]
	}
	return "NULL"
}
