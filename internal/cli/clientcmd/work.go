package clientcmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

// workerVerb is "tutti work" in the words that some know: tutti worker exec --type TYPE -- COMMAND.
func workerVerb() verb {
	exec, jobType := workVerb(), ""
	work, flags := exec.do, exec.flags
	exec.use, exec.example, exec.args = "exec --type TYPE -- COMMAND [ARGUMENT…]", "  tutti worker exec --type check-stock -- ./check-stock.sh", cobra.MinimumNArgs(1)
	exec.flags = func(f *pflag.FlagSet) {
		flags(f)
		f.StringVar(&jobType, "type", "", "the type of the jobs to do")
	}
	exec.do = func(ctx context.Context, s *session, args []string) error {
		if jobType == "" {
			return misused("expected --type, which says what jobs to do, found none")
		}
		return work(ctx, s, append([]string{jobType}, args...))
	}
	return verb{use: "worker", short: "Do jobs with a command of the shell, as \"tutti work\" does", below: []verb{exec}}
}

func workVerb() verb {
	var atOnce int
	var once bool
	return verb{
		goesOn: true, use: "work TYPE -- COMMAND [ARGUMENT…]", short: "Do jobs with a command of the shell", args: cobra.MinimumNArgs(2),
		long: `Be the worker for a type of job: run a command for each of them. It gets the job's variables as a JSON object on its
standard input, and may print an object with variables to set. When it ends with another status than 0, the job fails with
the last line of its standard error output, and has one retry less. TUTTI_JOB_KEY, TUTTI_JOB_TYPE, TUTTI_ELEMENT_ID,
TUTTI_PROCESS_INSTANCE_KEY and TUTTI_RETRIES tell it more.`,
		example: "  tutti work check-stock -- jq '{inStock: (.quantity != null and .quantity < 10)}'\n  tutti work send-mail --concurrency 4 -- ./send-mail.sh",
		flags: func(f *pflag.FlagSet) {
			f.IntVar(&atOnce, "concurrency", 1, "how many jobs to do at once")
			f.BoolVar(&once, "once", false, "do the jobs that there are now, and end")
		},
		do: func(ctx context.Context, s *session, args []string) error {
			worker := s.client.NewWorker(args[0], s.running(args[1:]), client.Concurrency(atOnce), client.OnJobError(func(job *client.Job, err error) {
				s.say("%s: %v", job.JobKey, err)
			}))
			if !once {
				s.say("Waiting for jobs of type %q at %s; Ctrl-C ends it.", args[0], s.cluster())
				return worker.Run(ctx)
			}
			for all := 0; ; {
				n, err := worker.RunOnce(ctx)
				if n == 0 && all == 0 && err == nil {
					s.say("No jobs of type %q wait: \"tutti jobs\" lists those that there are. One that a worker has taken comes back when its time is up.", args[0])
				}
				if all += n; n == 0 || err != nil {
					return err
				}
			}
		},
	}
}

// greatestResult is how much a command may print, in bytes.
const greatestResult = 4 << 20

// patience is how long what a command has started may go on printing when the command itself has ended.
const patience = time.Second

// running makes a handler of a command. The command does not hear the Ctrl-C that ends the worker: it finishes its job.
func (s *session) running(command []string) client.Handler {
	return func(ctx context.Context, job *client.Job) (client.Object, error) {
		c := exec.CommandContext(ctx, command[0], command[1:]...)
		apart(c)
		c.WaitDelay = patience
		c.Env = append(os.Environ(), "TUTTI_JOB_KEY="+string(job.JobKey), "TUTTI_JOB_TYPE="+job.Type, "TUTTI_ELEMENT_ID="+job.ElementID,
			"TUTTI_PROCESS_INSTANCE_KEY="+string(job.ProcessInstanceKey), fmt.Sprintf("TUTTI_RETRIES=%d", job.Retries))
		out, complaints := &bounded{left: greatestResult}, &bounded{left: greatestResult}
		c.Stdin, c.Stdout, c.Stderr = strings.NewReader(job.Variables.String()), out, io.MultiWriter(s.aside, complaints)
		err := c.Run()
		var status *exec.ExitError
		switch {
		case errors.As(err, &status):
			return client.Object{}, fmt.Errorf("%s: %s", status, lastLine(complaints.String()))
		case err != nil && !errors.Is(err, exec.ErrWaitDelay): // then it is done, and has left somebody behind who could still print
			return client.Object{}, err
		case out.left < 0:
			return client.Object{}, fmt.Errorf("expected at most %d bytes from the command, found more", greatestResult)
		}
		var result map[string]json.RawMessage
		text := bytes.TrimSpace(out.Bytes())
		if len(text) > 0 {
			if err := json.Unmarshal(text, &result); err != nil {
				return client.Object{}, fmt.Errorf("expected the command to print a JSON object or nothing, found %.60q", text)
			}
		}
		s.say("%s: done", job.JobKey)
		return client.Vars(result), nil
	}
}

// bounded keeps what is written, up to a bound.
type bounded struct {
	bytes.Buffer
	left int // below zero: something is missing
}

func (b *bounded) Write(p []byte) (int, error) {
	if b.left >= len(p) {
		b.left -= len(p)
		return b.Buffer.Write(p)
	}
	b.left = -1
	return len(p), nil
}

func lastLine(text string) string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	if last := lines[len(lines)-1]; last != "" {
		return last
	}
	return "it said nothing"
}
