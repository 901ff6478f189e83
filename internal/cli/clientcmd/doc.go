// Package clientcmd implements the commands that deploy models and work with instances, tasks, jobs and incidents. They
// use package client, so they work with any server of the Orchestration Cluster API. It also has the offline commands
// init, lint and test.
//
// Each command is declared as a commandSpec and follows these conventions:
//   - The address and credentials come from --address, a profile, or the environment variables of package client.
//   - Results go to standard output: text by default, the API's JSON with --json, only keys with --quiet. All other
//     messages go to standard error.
//   - Variables are NAME=VALUE arguments; a value is JSON if it parses as JSON, and a string otherwise. --variables
//     takes a JSON object, @FILE, or @- for standard input.
//   - The exit status identifies the kind of error; see [ExitStatus].
package clientcmd
