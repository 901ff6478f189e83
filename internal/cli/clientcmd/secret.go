package clientcmd

import (
	"bufio"
	"fmt"
	"os"

	"golang.org/x/term"

	"github.com/tutti-io/tutti/internal/cli/catalog"
)

// promptSecret reads a secret from the terminal without echo, or else from the first line of standard input.
func (s *session) promptSecret(noun string) (string, error) {
	if f, ok := s.in.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		fmt.Fprintf(s.errOut, "%s: ", noun)
		secret, err := term.ReadPassword(int(f.Fd()))
		fmt.Fprintln(s.errOut)
		if err != nil {
			return "", err
		}
		return string(secret), nil
	}
	lines := bufio.NewScanner(s.in)
	lines.Scan()
	if lines.Text() == "" {
		return "", usageErrorf("expected the %s at the terminal or on the standard input, found nothing", noun)
	}
	return lines.Text(), nil
}

// fillPassword prompts for a required password that no flag set. Flags are visible to other local users.
func (s *session) fillPassword(op *catalog.Operation, body map[string]any) (err error) {
	for _, m := range op.Body {
		if m.Name == "password" && m.Required && body["password"] == nil {
			body["password"], err = s.promptSecret("password")
		}
	}
	return err
}
