package grpc

import (
	"bytes"
	"context"
	"mime/multipart"
	"net/http"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

// DeployProcess deploys BPMN models. Newer clients use DeployResource.
func (g *Gateway) DeployProcess(
	ctx context.Context, r *protocol.DeployProcessRequest,
) (*protocol.DeployProcessResponse, error) {
	files := make([]*protocol.Resource, len(r.Processes))
	for i, p := range r.Processes {
		files[i] = &protocol.Resource{Name: p.Name, Content: p.Definition}
	}
	deployed, err := g.deploy(ctx, files, "<default>") // this RPC has no tenant field
	if err != nil {
		return nil, err
	}
	out := &protocol.DeployProcessResponse{Key: parseKey(deployed.DeploymentKey)}
	for _, d := range deployed.Deployments {
		if d.ProcessDefinition != nil {
			out.Processes = append(out.Processes, toProcessMetadata(d.ProcessDefinition))
		}
	}
	return out, nil
}

// DeployResource deploys processes, decisions and forms atomically.
func (g *Gateway) DeployResource(
	ctx context.Context, r *protocol.DeployResourceRequest,
) (*protocol.DeployResourceResponse, error) {
	deployed, err := g.deploy(ctx, r.Resources, r.TenantId)
	if err != nil {
		return nil, err
	}
	out := &protocol.DeployResourceResponse{Key: parseKey(deployed.DeploymentKey), TenantId: deployed.TenantID}
	for _, d := range deployed.Deployments {
		if converted := toDeployment(&d); converted.Metadata != nil {
			out.Deployments = append(out.Deployments, converted)
		}
	}
	return out, nil
}

func (g *Gateway) deploy(
	ctx context.Context, files []*protocol.Resource, tenant string,
) (*client.DeploymentResult, error) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for _, f := range files {
		part, err := form.CreateFormFile("resources", f.Name)
		if err != nil {
			return nil, status.Error(codes.Internal, err.Error())
		}
		_, _ = part.Write(f.Content) // writing to a buffer cannot fail
	}
	if tenant != "" {
		_ = form.WriteField("tenantId", tenant)
	}
	_ = form.Close()
	var deployed client.DeploymentResult
	err := g.send(ctx, http.MethodPost, "/deployments", form.FormDataContentType(), body.Bytes(), &deployed)
	return &deployed, err
}

func toProcessMetadata(p *client.DeploymentProcessResult) *protocol.ProcessMetadata {
	return &protocol.ProcessMetadata{
		BpmnProcessId:        p.ProcessDefinitionID,
		Version:              int32(p.ProcessDefinitionVersion),
		ProcessDefinitionKey: parseKey(p.ProcessDefinitionKey),
		ResourceName:         p.ResourceName,
		TenantId:             p.TenantID,
	}
}

// toDeployment converts one deployed resource. Metadata is nil for generic resources, which the protocol lacks.
func toDeployment(d *client.DeploymentMetadataResult) *protocol.Deployment {
	out := &protocol.Deployment{}
	switch {
	case d.ProcessDefinition != nil:
		out.Metadata = &protocol.Deployment_Process{Process: toProcessMetadata(d.ProcessDefinition)}
	case d.DecisionDefinition != nil:
		x := d.DecisionDefinition
		out.Metadata = &protocol.Deployment_Decision{
			Decision: &protocol.DecisionMetadata{
				DmnDecisionId:             x.DecisionDefinitionID,
				DmnDecisionName:           x.Name,
				Version:                   int32(x.Version),
				DecisionKey:               parseKey(x.DecisionDefinitionKey),
				DmnDecisionRequirementsId: x.DecisionRequirementsID,
				DecisionRequirementsKey:   parseKey(x.DecisionRequirementsKey),
				TenantId:                  x.TenantID,
			},
		}
	case d.DecisionRequirements != nil:
		x := d.DecisionRequirements
		out.Metadata = &protocol.Deployment_DecisionRequirements{
			DecisionRequirements: &protocol.DecisionRequirementsMetadata{
				DmnDecisionRequirementsId:   x.DecisionRequirementsID,
				DmnDecisionRequirementsName: x.DecisionRequirementsName,
				Version:                     int32(x.Version),
				DecisionRequirementsKey:     parseKey(x.DecisionRequirementsKey),
				ResourceName:                x.ResourceName,
				TenantId:                    x.TenantID,
			},
		}
	case d.Form != nil:
		out.Metadata = &protocol.Deployment_Form{
			Form: &protocol.FormMetadata{
				FormId:       d.Form.FormID,
				Version:      int32(d.Form.Version),
				FormKey:      parseKey(d.Form.FormKey),
				ResourceName: d.Form.ResourceName,
				TenantId:     d.Form.TenantID,
			},
		}
	}
	return out
}

// DeleteResource deletes a deployed resource.
func (g *Gateway) DeleteResource(
	ctx context.Context, r *protocol.DeleteResourceRequest,
) (*protocol.DeleteResourceResponse, error) {
	var deleted client.DeleteResourceResponse
	err := g.call(ctx, http.MethodPost, "/resources/"+formatKey(r.ResourceKey)+"/deletion", fields{
		"operationReference": deref(r.OperationReference),
		"deleteHistory":      deref(r.DeleteHistory),
	}, &deleted)
	out := &protocol.DeleteResourceResponse{ResourceKey: string(deleted.ResourceKey)}
	if b := deleted.BatchOperation; b != nil {
		out.BatchOperation = &protocol.BatchOperationCreatedResult{
			BatchOperationKey: string(b.BatchOperationKey),
			BatchOperationType: protocol.BatchOperationCreatedResult_BatchOperationTypeEnum(
				protocol.BatchOperationCreatedResult_BatchOperationTypeEnum_value[string(b.BatchOperationType)]),
		}
	}
	return out, err
}

// EvaluateDecision evaluates a decision with the given variables.
func (g *Gateway) EvaluateDecision(
	ctx context.Context, r *protocol.EvaluateDecisionRequest,
) (*protocol.EvaluateDecisionResponse, error) {
	body := fields{
		"decisionDefinitionId":  nonZero(r.DecisionId),
		"decisionDefinitionKey": keyIfSet(r.DecisionKey),
		"variables":             rawJSON(r.Variables),
		"tenantId":              nonZero(r.TenantId),
	}
	var e client.EvaluateDecisionResult
	err := g.call(ctx, http.MethodPost, "/decision-definitions/evaluation", body, &e)
	out := &protocol.EvaluateDecisionResponse{
		DecisionKey:             parseKey(e.DecisionDefinitionKey),
		DecisionId:              e.DecisionDefinitionID,
		DecisionName:            e.DecisionDefinitionName,
		DecisionVersion:         int32(e.DecisionDefinitionVersion),
		DecisionRequirementsId:  e.DecisionRequirementsID,
		DecisionRequirementsKey: parseKey(e.DecisionRequirementsKey),
		DecisionOutput:          e.Output,
		FailedDecisionId:        e.FailedDecisionDefinitionID.Or(""),
		FailureMessage:          e.FailureMessage.Or(""),
		TenantId:                e.TenantID,
		DecisionInstanceKey:     parseKey(e.DecisionEvaluationKey),
		DecisionEvaluationKey:   parseKey(e.DecisionEvaluationKey),
	}
	for i := range e.EvaluatedDecisions {
		out.EvaluatedDecisions = append(out.EvaluatedDecisions, toEvaluatedDecision(&e.EvaluatedDecisions[i]))
	}
	return out, err
}

func toEvaluatedDecision(d *client.EvaluatedDecisionResult) *protocol.EvaluatedDecision {
	out := &protocol.EvaluatedDecision{
		DecisionKey:                   parseKey(d.DecisionDefinitionKey),
		DecisionId:                    d.DecisionDefinitionID,
		DecisionName:                  d.DecisionDefinitionName,
		DecisionVersion:               int32(d.DecisionDefinitionVersion),
		DecisionType:                  d.DecisionDefinitionType,
		DecisionOutput:                d.Output,
		TenantId:                      d.TenantID,
		DecisionEvaluationInstanceKey: string(d.DecisionEvaluationInstanceKey),
	}
	for _, in := range d.EvaluatedInputs {
		out.EvaluatedInputs = append(out.EvaluatedInputs, &protocol.EvaluatedDecisionInput{
			InputId:    in.InputID,
			InputName:  in.InputName,
			InputValue: in.InputValue,
		})
	}
	for _, rule := range d.MatchedRules {
		converted := &protocol.MatchedDecisionRule{RuleId: rule.RuleID, RuleIndex: int32(rule.RuleIndex)}
		for _, o := range rule.EvaluatedOutputs {
			converted.EvaluatedOutputs = append(converted.EvaluatedOutputs, &protocol.EvaluatedDecisionOutput{
				OutputId:    o.OutputID,
				OutputName:  o.OutputName,
				OutputValue: o.OutputValue,
			})
		}
		out.MatchedRules = append(out.MatchedRules, converted)
	}
	return out
}

// Topology returns the cluster's nodes and partitions.
func (g *Gateway) Topology(ctx context.Context, _ *protocol.TopologyRequest) (*protocol.TopologyResponse, error) {
	var t client.TopologyResponse
	err := g.call(ctx, http.MethodGet, "/topology", nil, &t)
	out := &protocol.TopologyResponse{
		ClusterSize:       int32(t.ClusterSize),
		PartitionsCount:   int32(t.PartitionsCount),
		ReplicationFactor: int32(t.ReplicationFactor),
		GatewayVersion:    t.GatewayVersion,
		ClusterId:         t.ClusterID.Or(""),
	}
	for _, b := range t.Brokers {
		//nolint:staticcheck // older clients read the node id
		broker := &protocol.BrokerInfo{NodeId: int32(b.NodeID), Host: b.Host, Port: int32(b.Port), Version: b.Version,
			BrokerId: b.BrokerID}
		for _, p := range b.Partitions {
			broker.Partitions = append(broker.Partitions, &protocol.Partition{PartitionId: int32(p.PartitionID),
				Role: protocol.Partition_PartitionBrokerRole(
					protocol.Partition_PartitionBrokerRole_value[strings.ToUpper(string(p.Role))]),
				Health: protocol.Partition_PartitionBrokerHealth(
					protocol.Partition_PartitionBrokerHealth_value[strings.ToUpper(string(p.Health))])})
		}
		out.Brokers = append(out.Brokers, broker)
	}
	return out, err
}
