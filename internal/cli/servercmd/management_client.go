package servercmd

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/tutti-io/tutti/internal/cli/clientcmd"
)

// managementCredentialsHelp is part of the help of the commands that use callManagement.
const managementCredentialsHelp = `Unless the management port listens on loopback only, it requires the
credentials of an administrator. Set them in the CAMUNDA_* variables that "tutti help environment" lists.`

// callManagement sends a request without a body to the management port at url. It adds the credentials from the
// environment only if the server asks for them, since they may be meant for another cluster. A refusal of the
// credentials is returned as an error.
func callManagement(ctx context.Context, method, url, path string) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, method, strings.TrimSuffix(url, "/")+path, nil)
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err == nil && response.StatusCode == http.StatusUnauthorized {
		_ = response.Body.Close()
		request = request.Clone(ctx)
		if err := addCredentials(request); err != nil {
			return nil, err
		}
		response, err = http.DefaultClient.Do(request)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot connect to the server; check --management-url: %w", err)
	}
	if !strings.HasPrefix(response.Header.Get("Content-Type"), "application/problem+json") ||
		response.StatusCode == http.StatusNotFound || response.StatusCode == http.StatusMethodNotAllowed {
		return response, nil
	}
	defer response.Body.Close()
	var problem struct{ Detail string }
	_ = json.NewDecoder(response.Body).Decode(&problem) // the status is reported in any case
	if response.StatusCode == http.StatusUnauthorized {
		problem.Detail += "; set an administrator's credentials in the CAMUNDA_* variables of \"tutti help environment\""
	}
	return nil, fmt.Errorf("the server responded with %s: %s", response.Status, problem.Detail)
}

func addCredentials(r *http.Request) error {
	cluster, err := clientcmd.Connect("")
	if err != nil {
		return err
	}
	defer cluster.Close()
	return cluster.Authenticate(r.Context(), r)
}
