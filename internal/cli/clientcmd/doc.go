// Package clientcmd is the command line for people who work with a cluster: deploy models, start instances, see where they are, do tasks and jobs,
// mend incidents. It is a client like any other, on top of package client, and works with every cluster that has the API.
//
// What holds for all its commands:
//
//   - The cluster is the one that --address or CAMUNDA_REST_ADDRESS names, and who asks is what the variables of package client say.
//   - What a command found or did goes to the standard output: a table or a sentence for people, the API's own JSON with --json, nothing but
//     keys with --quiet. Whatever else there is to say goes to the standard error output, so that either can be piped.
//   - Variables are words such as amount=120.5: what reads as JSON is taken as JSON, everything else as text. --variables takes an object,
//     or @file, or @- for the standard input.
//   - An error says what was expected, what was found and what to do, and the exit status tells its kind: see [ExitStatus].
//
// A command is a verb, one value that says all of it: its words, its flags, what it does, and how its arguments are completed in a shell.
package clientcmd
