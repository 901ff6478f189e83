package rest

import (
	"cmp"
	"context"
	"net/http"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// registerSystem sets the handlers for the clock, status, topology, license and configuration.
func (a *API) registerSystem(h *contract.Handlers) {
	h.PinClock = func(ctx context.Context, in *contract.PinClockInput) error {
		if at := in.Body.Timestamp; at < 0 || at > cluster.MaxTime {
			return invalidField("timestamp", "must be a time from 1970 to 9999 in milliseconds, but is "+
				strconv.FormatInt(at, 10))
		}
		_, err := execute[any](ctx, a, &engine.PinClock{At: in.Body.Timestamp})
		return err
	}
	h.ResetClock = func(ctx context.Context, _ *contract.ResetClockInput) error {
		_, err := execute[any](ctx, a, &engine.ResetClock{})
		return err
	}
	h.GetAuthentication = a.getAuthentication
	h.GetStatus = func(context.Context, *contract.GetStatusInput) error {
		if err := a.cluster.Err(); err != nil && healthOf(a.cluster.Partitions(), err) == contract.ClusterStatusStatusDown {
			return &Problem{Status: http.StatusServiceUnavailable, Title: "UNAVAILABLE", Detail: err.Error()}
		}
		return nil
	}
	h.GetTopology = a.topology
	h.GetLicense = func(context.Context, *contract.GetLicenseInput) (*contract.LicenseResponse, error) {
		return &contract.LicenseResponse{ValidLicense: true, LicenseType: "Apache-2.0"}, nil
	}
	h.GetSystemConfiguration = func(
		context.Context, *contract.GetSystemConfigurationInput,
	) (*contract.SystemConfigurationResponse, error) {
		return &contract.SystemConfigurationResponse{
			Authentication: contract.AuthenticationConfigurationResponse{
				CanLogout: a.options.Protected, IsLoginDelegated: a.options.Provider != nil,
			},
			Components: contract.ComponentsConfigurationResponse{Active: []contract.WebappComponent{}}, // Camunda's web apps
			Deployment: contract.DeploymentConfigurationResponse{
				IsMultiTenancyEnabled: a.options.Tenants, MaxRequestSize: cmp.Or(a.options.BodyLimit, defaultMaxBody),
			},
			JobMetrics: contract.JobMetricsConfigurationResponse{
				Enabled:             true,
				ExportInterval:      "PT1M",
				MaxJobTypeLength:    projection.MaxJobType,
				MaxWorkerNameLength: projection.MaxWorker,
				MaxTenantIDLength:   identity.MaxTenantIDLength,
				MaxUniqueKeys:       projection.MaxMetricRows,
			},
		}, nil
	}
}

// apiVersion is the Camunda 8 version that the cluster reports. Public tools select features by it.
const apiVersion = "8.10.0"

// Version returns the API version with Tutti's version as build metadata, such as "8.10.0+tutti.0.3.1".
func Version(own string) string {
	return apiVersion + "+tutti." + strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r == '.' || r == '-' {
			return r
		}
		return '-'
	}, cmp.Or(own, "development"))
}

// formatChangeID returns the API's form of a change id, in which -1 means none.
func formatChangeID(id int64) string { return strconv.FormatInt(cmp.Or(id, -1), 10) }
