// Package audit writes the entries of the audit log. An entry is emitted in the same transaction as the change that it
// describes.
package audit
