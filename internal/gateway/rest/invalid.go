package rest

import "net/http"

// invalidField returns a 400 problem for a field that breaks a rule the contract cannot express.
func invalidField(field, rule string) error {
	return invalidArgument("The field '" + field + "' " + rule + ".")
}

func invalidArgument(detail string) error {
	return &Problem{Status: http.StatusBadRequest, Title: "INVALID_ARGUMENT", Detail: detail}
}
