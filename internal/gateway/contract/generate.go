package contract

//go:generate go run ../../../tools/apigen/cmd/generate
