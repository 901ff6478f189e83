// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package contract

var (
	stringRule1  = stringRule{min: 1, max: 256}
	listRule2    = listRule{min: 1}
	stringRule3  = stringRule{min: 1, max: 100}
	stringRule4  = stringRule{min: 1, max: 256, match: isIdentityID, shape: "an id without control characters"}
	listRule5    = listRule{min: 1, max: 100}
	stringRule6  = stringRule{min: 1, match: isXMLName, shape: "an id that begins with a letter or an underscore, followed by letters, digits, '_', '-' and '.'"}
	stringRule7  = stringRule{min: 1}
	listRule8    = listRule{max: 10}
	stringRule9  = stringRule{min: 1, max: 100, match: isTag, shape: "a tag that begins with a letter, followed by letters, digits, '_', '-', ':' and '.'"}
	stringRule10 = stringRule{min: 1, max: 256, match: isASCIIName, shape: "a name of letters (A-Z, a-z), digits and any of _~@.+-"}
	listRule11   = listRule{max: 100}
	stringRule12 = stringRule{min: 3, max: 30, match: isNumberPair, shape: "two whole numbers joined by '-'"}
	listRule13   = listRule{max: 20}
	stringRule14 = stringRule{match: isNumberPrefix, shape: "a '*', optionally preceded by digits"}
	stringRule15 = stringRule{min: 1, max: 64}
)
