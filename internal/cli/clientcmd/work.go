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

// workerCommand returns "tutti worker exec --type TYPE -- COMMAND", an alternative form of "tutti work".
func workerCommand() commandSpec {
	exec, jobType := workCommand(), ""
	work, flags := exec.run, exec.flags
	exec.use, exec.example, exec.args = "exec --type TYPE -- COMMAND [ARGUMENT…]",
		"  tutti worker exec --type check-stock -- ./check-stock.sh", cobra.MinimumNArgs(1)
	exec.flags = func(f *pflag.FlagSet) {
		flags(f)
		f.StringVar(&jobType, "type", "", "job type")
	}
	exec.run = func(ctx context.Context, s *session, args []string) error {
		if jobType == "" {
			return usageErrorf("--type is required")
		}
		return work(ctx, s, append([]string{jobType}, args...))
	}
	return commandSpec{
		use:         "worker",
		short:       `Run a job worker (alternative form of "tutti work")`,
		subcommands: []commandSpec{exec},
	}
}

func workCommand() commandSpec {
	var concurrency int
	var once, lease bool
	return commandSpec{
		noDryRun: true,
		use:      "work TYPE -- COMMAND [ARGUMENT…]",
		short:    "Run a job worker that executes a command",
		args:     cobra.MinimumNArgs(2),
		long: `Run a command for each job of a type. The command reads the job's variables as JSON from
standard input and may print a JSON object of variables to set. A non-zero exit status fails the
job, uses up one retry, and reports the last line of standard error.

The command's environment includes TUTTI_JOB_KEY, TUTTI_JOB_TYPE, TUTTI_ELEMENT_ID,
TUTTI_PROCESS_INSTANCE_KEY and TUTTI_RETRIES.`,
		example: "  tutti work check-stock -- jq '{inStock: (.quantity != null and .quantity < 10)}'\n  tutti work " +
			"send-mail --concurrency 4 -- ./send-mail.sh",
		flags: func(f *pflag.FlagSet) {
			f.IntVar(&concurrency, "concurrency", 1, "maximum number of concurrent jobs")
			f.BoolVar(&once, "once", false, "process the available jobs and exit")
			f.BoolVar(&lease, "lease", false, "lease the jobs, so that only the latest activation can report a result")
		},
		run: func(ctx context.Context, s *session, args []string) error {
			options := []client.WorkerOption{client.Concurrency(concurrency),
				client.OnJobError(func(job *client.Job, err error) {
					s.logf("%s: %v", job.JobKey, err)
				})}
			if lease {
				options = append(options, client.WithLease())
			}
			worker := s.client.NewWorker(args[0], s.commandHandler(args[1:]), options...)
			if !once {
				s.logf("Waiting for jobs of type %q at %s. Press Ctrl-C to stop.", args[0], s.clusterAddress())
				return worker.Run(ctx)
			}
			for all := 0; ; {
				n, err := worker.RunOnce(ctx)
				if n == 0 && all == 0 && err == nil {
					s.logf(`No jobs of type %q are available: see "tutti jobs". Activated jobs become available again after `+
						`their timeout.`, args[0])
				}
				if all += n; n == 0 || err != nil {
					return err
				}
			}
		},
	}
}

// maxCommandOutput limits the output of a job's command, in bytes.
const maxCommandOutput = 4 << 20

// outputWaitDelay is how long to keep reading after a command exits while its children hold the output open.
const outputWaitDelay = time.Second

// commandHandler returns a job handler that runs command. Ctrl-C does not reach the command, so it finishes its job.
func (s *session) commandHandler(command []string) client.Handler {
	return func(ctx context.Context, job *client.Job) (client.Object, error) {
		c := exec.CommandContext(ctx, command[0], command[1:]...)
		setProcessGroup(c)
		c.WaitDelay = outputWaitDelay
		c.Env = append(os.Environ(), "TUTTI_JOB_KEY="+string(job.JobKey), "TUTTI_JOB_TYPE="+job.Type,
			"TUTTI_ELEMENT_ID="+job.ElementID,
			"TUTTI_PROCESS_INSTANCE_KEY="+string(job.ProcessInstanceKey), fmt.Sprintf("TUTTI_RETRIES=%d", job.Retries))
		out, stderr := &limitedBuffer{left: maxCommandOutput}, &limitedBuffer{left: maxCommandOutput}
		c.Stdin, c.Stdout, c.Stderr = strings.NewReader(job.Variables.String()), out, io.MultiWriter(s.errOut, stderr)
		err := c.Run()
		var status *exec.ExitError
		switch {
		case errors.As(err, &status):
			return client.Object{}, fmt.Errorf("%s: %s", status, lastLine(stderr.buffer.String()))
		// ErrWaitDelay means that the command succeeded but left a child running.
		case err != nil && !errors.Is(err, exec.ErrWaitDelay):
			return client.Object{}, err
		case out.left < 0:
			return client.Object{}, fmt.Errorf("expected at most %d bytes from the command, found more", maxCommandOutput)
		}
		var result map[string]json.RawMessage
		text := bytes.TrimSpace(out.buffer.Bytes())
		if len(text) > 0 {
			if err := json.Unmarshal(text, &result); err != nil {
				return client.Object{}, fmt.Errorf("expected the command to print a JSON object or nothing, found %.60q", text)
			}
		}
		s.logf("%s: done", job.JobKey)
		return client.Vars(result), nil
	}
}

// limitedBuffer stores writes up to a limit and discards the rest.
type limitedBuffer struct {
	// buffer is not embedded, because io.Copy would bypass the limit through its ReadFrom.
	buffer bytes.Buffer
	left   int // remaining capacity in bytes; negative after an overflow
}

func (b *limitedBuffer) Write(p []byte) (int, error) {
	if b.left >= len(p) {
		b.left -= len(p)
		return b.buffer.Write(p)
	}
	b.left = -1
	return len(p), nil
}

func lastLine(text string) string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	if last := lines[len(lines)-1]; last != "" {
		return last
	}
	return "no error output"
}
