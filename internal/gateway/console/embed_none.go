//go:build noconsole

package console

var embeddedZip []byte
