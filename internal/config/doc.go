// Package config loads the server configuration from defaults, a YAML file, the environment and flags, in increasing
// order of precedence.
//
// One table (settings.go) defines each setting's name, flag, Camunda 8 aliases and parser. Flags, help and the
// configuration reference are generated from it.
//
// Names use Spring's relaxed binding: partition-count, partitionCount and PARTITIONCOUNT are equivalent. Environment
// variables separate levels with underscores and write [0] as _0_.
//
// An unknown key produces a warning, so that Camunda 8 configuration files work unchanged. A key that enables an
// unsupported security feature is an error, because ignoring it would leave the server unprotected.
package config
