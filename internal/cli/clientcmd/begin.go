package clientcmd

import (
	"context"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/examples"
)

func initVerb() verb {
	return verb{
		use: "init [FOLDER]", short: "Put a process with its tests into a folder, to begin with", args: cobra.MaximumNArgs(1), local: true,
		long: `Put an example into a folder, or where you are: a process, order.bpmn, and its tests, order.test.yaml. Files that are there stay as they are.`,
		do: func(_ context.Context, s *session, args []string) error {
			folder := orHere(args)[0]
			if err := os.MkdirAll(folder, 0o755); err != nil {
				return err
			}
			names := []string{"order.bpmn", "order.test.yaml"}
			for _, name := range names {
				if _, err := os.Lstat(filepath.Join(folder, name)); err == nil {
					return misused("%s is there already, and stays as it is: name another folder", filepath.Join(folder, name))
				}
			}
			for _, name := range names {
				text, err := examples.Files.ReadFile(name)
				if err == nil {
					err = os.WriteFile(filepath.Join(folder, name), text, 0o644)
				}
				if err != nil {
					return err
				}
			}
			if s.json {
				return s.print(map[string]string{"folder": folder})
			}
			cd := ""
			if folder != "." {
				cd = "\n  cd " + folder
			}
			return s.done(nil, `Here are order.bpmn, a process, and order.test.yaml, its tests. Any BPMN modeler opens the first. Next:
%s
  tutti test                          run the tests
  tutti serve --open                  start a cluster, and look at its console
  tutti start order.bpmn orderId=A-1  deploy the process, and start an instance (in another terminal)`, cd)
		},
	}
}
