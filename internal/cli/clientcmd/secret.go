package clientcmd

import (
	"bufio"
	"fmt"
	"os"

	"golang.org/x/term"

	"github.com/tutti-io/tutti/internal/cli/catalog"
)

// ask asks for something secret: at a terminal without showing what is typed, otherwise it is the first line of the standard input.
func (s *session) ask(what string) (string, error) {
	if f, ok := s.in.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		fmt.Fprintf(s.aside, "%s: ", what)
		secret, err := term.ReadPassword(int(f.Fd()))
		fmt.Fprintln(s.aside)
		if err != nil {
			return "", err
		}
		return string(secret), nil
	}
	lines := bufio.NewScanner(s.in)
	lines.Scan()
	if lines.Text() == "" {
		return "", misused("expected the %s at the terminal or on the standard input, found nothing", what)
	}
	return lines.Text(), nil
}

// fillPassword asks for the password where an operation needs one and no flag gave it: what stands on a command line, others can read.
func (s *session) fillPassword(op *catalog.Operation, body map[string]any) (err error) {
	for _, m := range op.Body {
		if m.Name == "password" && m.Required && body["password"] == nil {
			body["password"], err = s.ask("password")
		}
	}
	return err
}
