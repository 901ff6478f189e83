// Package xmlread is a streaming reader for untrusted XML.
//
// It passes elements with resolved namespaces to a [Builder]. It rejects malformed XML, document type declarations,
// entities and files that exceed its limits, and reports the first error with its line.
//
// It matches tags and resolves prefixes itself, because encoding/xml accepts undeclared prefixes.
package xmlread
