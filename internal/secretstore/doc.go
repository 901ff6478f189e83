// Package secretstore reads the values of secrets from memory, the environment, a file or a directory. Files are read
// at each lookup, so rotated values apply without a restart. Rules restricts secrets to tenants and hosts.
package secretstore
