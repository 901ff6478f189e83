package rest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

const maxDeploymentFiles = 1_000

// registerDeployments sets the handlers that deploy and delete resources.
func (a *API) registerDeployments(h *contract.Handlers) {
	h.CreateDeployment = a.createDeployment
	h.DeleteResource = a.batches().deleteResource
}

func (a *API) createDeployment(
	ctx context.Context, in *contract.CreateDeploymentInput,
) (*contract.DeploymentResult, error) {
	tenant, files, err := a.readDeployment(in.Form)
	if err != nil {
		return nil, err
	}
	if err := a.checkTenant(ctx, tenant); err != nil {
		return nil, err
	}
	cmd, rejection := deployment.Prepare(tenant, files)
	if rejection != nil {
		return nil, commandProblem(rejection)
	}
	out, err := execute[*deployment.Deployed](ctx, a, cmd)
	if err != nil {
		return nil, err
	}
	if warnings := cmd.Warnings(); len(warnings) > 0 {
		if header, ok := ctx.Value(responseHeaderKey{}).(http.Header); ok {
			header.Set(warningsHeader, encodeWarnings(warnings))
		}
		a.options.Logger.Warn("A deployment has warnings. Run 'tutti lint' on its files to list them.",
			"deploymentKey", out.Key, "count", len(warnings), "first", warnings[0])
	}
	return deploymentResult(out), nil
}

// responseHeaderKey is the context key of the http.Header of a deployment's response.
type responseHeaderKey struct{}

const (
	// warningsHeader holds the warnings of a deployment, for which the contract has no field.
	warningsHeader = "Tutti-Warnings"
	// maxWarningsBytes keeps the headers within the 4 KiB that nginx buffers by default.
	maxWarningsBytes = 2 << 10
)

// encodeWarnings returns a query string with one parameter "warning" each. Those that do not fit are only counted.
func encodeWarnings(warnings []string) string {
	var parts []string
	for i, size := 0, 0; i < len(warnings); i++ {
		part := "warning=" + url.QueryEscape(warnings[i])
		if size += len(part) + 1; size > maxWarningsBytes {
			more := fmt.Sprintf("%d more; run 'tutti lint' to list them", len(warnings)-i)
			parts = append(parts, "warning="+url.QueryEscape(more))
			break
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "&")
}

// readDeployment reads the part "tenantId" of a deployment form, and the files in all other parts.
func (a *API) readDeployment(form *multipart.Reader) (tenant string, files []*deployment.File, err error) {
	remaining := a.options.DeploymentLimit
	for {
		part, err := form.NextPart()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return "", nil, readProblem(err)
		}
		content, err := io.ReadAll(io.LimitReader(part, remaining+1))
		if err != nil {
			return "", nil, readProblem(err)
		}
		if remaining -= int64(len(content)); remaining < 0 {
			return "", nil, &Problem{Status: http.StatusRequestEntityTooLarge, Title: "PAYLOAD_TOO_LARGE",
				Detail: fmt.Sprintf("The files of a deployment exceed the total limit of %d bytes. "+
					"Deploy them in parts, or raise the limit in the settings.", a.options.DeploymentLimit)}
		}
		switch {
		case part.FormName() == "tenantId":
			tenant = string(content)
		case part.FileName() == "":
			return "", nil, invalidField(part.FormName(), "must be a file with a name, or the part tenantId")
		case len(files) == maxDeploymentFiles:
			return "", nil, invalidField("resources", fmt.Sprintf("may be at most %d files", maxDeploymentFiles))
		default:
			files = append(files, &deployment.File{Name: part.FileName(), Content: content})
		}
	}
	if len(files) == 0 {
		return "", nil, invalidField("resources", "must be at least one file, but there is none")
	}
	return tenant, files, nil
}

func deploymentResult(d *deployment.Deployed) *contract.DeploymentResult {
	out := &contract.DeploymentResult{DeploymentKey: contract.DeploymentKey(d.Key), TenantID: d.Tenant}
	add := func(m contract.DeploymentMetadataResult) { out.Deployments = append(out.Deployments, m) }
	for _, p := range d.Processes {
		add(contract.DeploymentMetadataResult{ProcessDefinition: &contract.DeploymentProcessResult{ProcessDefinitionID: p.ID,
			ProcessDefinitionVersion: p.Version, ResourceName: p.ResourceName, TenantID: p.TenantID,
			ProcessDefinitionKey: contract.ProcessDefinitionKey(p.Key)}})
	}
	for _, r := range d.Decisions {
		add(contract.DeploymentMetadataResult{
			DecisionDefinition: &contract.DeploymentDecisionResult{DecisionDefinitionID: r.ID, Version: r.Version,
				Name: r.Name, TenantID: r.TenantID, DecisionRequirementsID: r.RequirementsID,
				DecisionDefinitionKey:   contract.DecisionDefinitionKey(r.Key),
				DecisionRequirementsKey: contract.DecisionRequirementsKey(r.RequirementsKey)},
		})
	}
	for _, r := range d.Requirements {
		add(contract.DeploymentMetadataResult{
			DecisionRequirements: &contract.DeploymentDecisionRequirementsResult{DecisionRequirementsID: r.ID,
				DecisionRequirementsName: r.Name, Version: r.Version, ResourceName: r.ResourceName, TenantID: r.TenantID,
				DecisionRequirementsKey: contract.DecisionRequirementsKey(r.Key)},
		})
	}
	for _, f := range d.Forms {
		add(contract.DeploymentMetadataResult{
			Form: &contract.DeploymentFormResult{FormID: f.ID, Version: f.Version, ResourceName: f.ResourceName,
				TenantID: f.TenantID, FormKey: contract.FormKey(f.Key)},
		})
	}
	for _, r := range d.Resources {
		add(contract.DeploymentMetadataResult{
			Resource: &contract.DeploymentResourceResult{ResourceID: r.ID, ResourceName: r.Name, Version: r.Version,
				TenantID: r.TenantID, ResourceKey: contract.ResourceKey(r.Key)},
		})
	}
	return out
}
