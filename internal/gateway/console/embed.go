//go:build !noconsole

package console

import _ "embed"

//go:embed console.zip
var embeddedZip []byte
