package clientcmd

import (
	"context"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/examples"
)

func initCommand() commandSpec {
	return commandSpec{
		use: "init [DIR]", short: "Create an example process with tests", args: cobra.MaximumNArgs(1), offline: true,
		long: `Create order.bpmn and order.test.yaml in DIR or the current directory. Existing files are never
overwritten.`,
		run: func(_ context.Context, s *session, args []string) error {
			dir := orCurrentDir(args)[0]
			if err := os.MkdirAll(dir, 0o755); err != nil {
				return err
			}
			names := []string{"order.bpmn", "order.test.yaml"}
			for _, name := range names {
				if _, err := os.Lstat(filepath.Join(dir, name)); err == nil {
					return usageErrorf("%s already exists: choose another directory", filepath.Join(dir, name))
				}
			}
			for _, name := range names {
				text, err := examples.Files.ReadFile(name)
				if err == nil {
					err = os.WriteFile(filepath.Join(dir, name), text, 0o644)
				}
				if err != nil {
					return err
				}
			}
			if s.json {
				return s.printJSON(map[string]string{"directory": dir})
			}
			cd := ""
			if dir != "." {
				cd = "\n  cd " + dir
			}
			return s.printOutcome(nil, `Created order.bpmn and order.test.yaml. Open the process in any BPMN modeler. Next steps:
%s
  tutti test                          run the tests
  tutti serve --open                  start a server and open the console
  tutti start order.bpmn orderId=A-1  deploy the process and start an instance (in another terminal)`, cd)
		},
	}
}
