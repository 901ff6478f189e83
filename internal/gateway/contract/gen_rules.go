// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package contract

var (
	listRule1   = listRule{max: 10}
	stringRule2 = stringRule{min: 1, max: 100, match: isTag, shape: "a tag that begins with a letter, followed by letters, digits, '_', '-', ':' and '.'"}
	stringRule3 = stringRule{min: 1, max: 256, match: isIdentityID, shape: "an id without control characters"}
	stringRule4 = stringRule{min: 1, match: isXMLName, shape: "an id that begins with a letter or an underscore, followed by letters, digits, '_', '-' and '.'"}
	stringRule5 = stringRule{min: 3, max: 30, match: isNumberPair, shape: "two whole numbers joined by '-'"}
	stringRule6 = stringRule{min: 1, max: 256}
)
