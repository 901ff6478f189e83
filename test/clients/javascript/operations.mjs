// Calls every operation at CAMUNDA_REST_ADDRESS, with response validation. Argument: a directory of models.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { call, called, camunda, found, refused } from './calls.mjs';
import { changes, documents, listeners, metrics } from './instances.mjs';
import { people } from './identity.mjs';

const models = [
  'onboarding.bpmn',
  'payment.bpmn',
  'shipping.bpmn',
  'picking.bpmn',
  'plain.bpmn',
  'agent.bpmn',
  'rating.dmn',
  'hire.form',
  'review.form',
  'robot.rpa',
];
const deployed = await camunda.deployResourcesFromFiles(models.map((name) => join(process.argv[2], name)));
const definition = Object.fromEntries(deployed.processes.map((p) => [p.processDefinitionId, p.processDefinitionKey]));

async function cluster() {
  assert.match((await call('getTopology')).gatewayVersion, /^8\.10\./);
  await call('getStatus');
  await call('getLicense');
  await call('getSystemConfiguration');
  await refused(401, 'getAuthentication');
  await call('pinClock', { timestamp: Date.now() + 60_000 });
  await call('resetClock');
}

async function clusterVariables() {
  await call('createGlobalClusterVariable', { name: 'rate', value: { base: 1 } });
  await call('updateGlobalClusterVariable', { name: 'rate', value: 7 });
  assert.equal((await call('getGlobalClusterVariable', { name: 'rate' })).value, '7');
  const own = { tenantId: '<default>', name: 'rate' };
  await call('createTenantClusterVariable', { ...own, value: 'own' });
  await call('updateTenantClusterVariable', { ...own, value: 'changed' });
  await call('getTenantClusterVariable', own);
  await found(2, 'searchClusterVariables', { filter: { name: 'rate' } });
  await call('deleteTenantClusterVariable', own);
  await call('deleteGlobalClusterVariable', { name: 'rate' });
  await refused(404, 'getGlobalClusterVariable', { name: 'rate' });
}

async function jobsAndIncidents() {
  const { processInstanceKey } = await call('createProcessInstance', {
    processDefinitionId: 'shipping',
    variables: { what: 'lamp' },
  });
  const next = async () =>
    (
      await call('activateJobs', {
        type: 'take',
        worker: 'w',
        timeout: 60_000,
        maxJobsToActivate: 1,
        requestTimeout: 1000,
      })
    ).jobs[0];
  const { jobKey } = await next();
  await call('updateJob', { jobKey, changeset: { timeout: 90_000 } });
  await call('failJob', { jobKey, retries: 0, errorMessage: 'no lamp' });
  const incident = await found(1, 'searchIncidents', { filter: { state: 'ACTIVE' } });
  await call('getIncident', { incidentKey: incident.incidentKey });
  await found(1, 'searchProcessInstanceIncidents', { processInstanceKey });
  await found(1, 'searchElementInstanceIncidents', { elementInstanceKey: incident.elementInstanceKey });
  const { errorHashCode } = await found(1, 'getProcessInstanceStatisticsByError', {});
  await found(1, 'getProcessInstanceStatisticsByDefinition', { filter: { errorHashCode } });
  await call('updateJob', { jobKey, changeset: { retries: 1 } });
  await call('resolveIncident', { incidentKey: incident.incidentKey });
  await call('throwJobError', { jobKey: (await next()).jobKey, errorCode: 'BROKEN', errorMessage: 'a broken lamp' });
  await call('resolveProcessInstanceIncidents', { processInstanceKey });
  await call('completeJob', { jobKey: (await next()).jobKey, variables: { taken: true } });
  await found(1, 'searchJobs', { filter: { type: 'take', state: 'COMPLETED' } });
  assert.equal((await call('getProcessInstance', { processInstanceKey })).state, 'COMPLETED');
  await call('getProcessInstanceCallHierarchy', { processInstanceKey });
}

async function messagesAndDecisions() {
  const { processInstanceKey } = await call('createProcessInstance', {
    processDefinitionKey: definition.payment,
    variables: { order: 'A-1', amount: 120 },
  });
  await found(1, 'searchMessageSubscriptions', { filter: { processInstanceKey } });
  await call('getProcessDefinitionMessageSubscriptionStatistics', {});
  assert.equal(
    (await call('correlateMessage', { name: 'paid', correlationKey: 'A-1' })).processInstanceKey,
    processInstanceKey,
  );
  await found(1, 'searchCorrelatedMessageSubscriptions', { filter: { processInstanceKey } });
  await call('publishMessage', { name: 'paid', correlationKey: 'A-2', timeToLive: 1000 });
  await call('broadcastSignal', { signalName: 'alarm' });
  const { decisionEvaluationKey } = await call('evaluateDecision', {
    decisionDefinitionId: 'rate',
    variables: { amount: 3 },
  });
  const alone = await found(1, 'searchDecisionInstances', { filter: { decisionEvaluationKey } });
  assert.equal(alone.processInstanceKey, '-1');
  await call('getDecisionInstance', { decisionEvaluationInstanceKey: alone.decisionEvaluationInstanceKey });
  await call('deleteDecisionInstance', { decisionEvaluationKey });
  await call('deleteDecisionInstancesBatchOperation', { filter: { decisionDefinitionId: 'rate' } });
  const decision = await found(1, 'searchDecisionDefinitions', { filter: { decisionDefinitionId: 'rate' } });
  await call('getDecisionDefinition', { decisionDefinitionKey: decision.decisionDefinitionKey });
  await call('getDecisionDefinitionXml', { decisionDefinitionKey: decision.decisionDefinitionKey });
  await found(1, 'searchDecisionRequirements', {});
  await call('getDecisionRequirements', { decisionRequirementsKey: decision.decisionRequirementsKey });
  await call('getDecisionRequirementsXml', { decisionRequirementsKey: decision.decisionRequirementsKey });
  assert.equal((await call('evaluateExpression', { expression: '=1 + 1' })).result, 2);
}

async function userTasks() {
  const { processInstanceKey } = await call('createProcessInstance', {
    processDefinitionId: 'onboarding',
    variables: { person: 'Ada' },
    businessId: 'B-1',
  });
  await call('createElementInstanceVariables', { elementInstanceKey: processInstanceKey, variables: { extra: [1] } });
  const variable = await found(1, 'searchVariables', { filter: { name: 'extra' } });
  assert.equal((await call('getVariable', { variableKey: variable.variableKey })).value, '[1]');
  const element = await found(1, 'searchElementInstances', { filter: { processInstanceKey, type: 'USER_TASK' } });
  await call('getElementInstance', { elementInstanceKey: element.elementInstanceKey });
  const { userTaskKey } = await found(1, 'searchUserTasks', { filter: { state: 'CREATED', candidateUser: 'ada' } });
  assert.equal((await call('getUserTaskForm', { userTaskKey })).formId, 'review');
  await found(3, 'searchUserTaskVariables', { userTaskKey });
  await found(3, 'searchUserTaskEffectiveVariables', { userTaskKey });
  await call('assignUserTask', { userTaskKey, assignee: 'ada' });
  await refused(409, 'assignUserTask', { userTaskKey, assignee: 'bob', allowOverride: false });
  await call('unassignUserTask', { userTaskKey });
  await call('updateUserTask', { userTaskKey, changeset: { dueDate: '2031-01-01T00:00:00Z', candidateGroups: [] } });
  assert.deepEqual((await call('getUserTask', { userTaskKey })).candidateGroups, []);
  await call('completeUserTask', { userTaskKey });
  await found(5, 'searchUserTaskAuditLogs', { userTaskKey }); // what was refused, too
  await found(3, 'getProcessInstanceStatistics', { processInstanceKey });
}

async function definitions() {
  const { processInstanceKey } = await call('createProcessInstance', { processDefinitionId: 'plain' });
  await found(6, 'searchProcessDefinitions', {});
  await call('getProcessDefinition', { processDefinitionKey: definition.onboarding });
  assert.match(
    await call('getProcessDefinitionXml', { processDefinitionKey: definition.onboarding }),
    /<bpmn:process id="onboarding"/,
  );
  assert.equal((await call('getStartProcessForm', { processDefinitionKey: definition.onboarding })).formId, 'hire');
  await found(2, 'getProcessDefinitionStatistics', { processDefinitionKey: definition.plain });
  await found(6, 'getProcessDefinitionInstanceStatistics', {});
  await found(1, 'getProcessDefinitionInstanceVersionStatistics', { filter: { processDefinitionId: 'plain' } });
  await found(1, 'searchProcessInstances', { filter: { processDefinitionId: 'plain', state: 'ACTIVE' } });
  await call('cancelProcessInstance', { processInstanceKey });
  await refused(404, 'cancelProcessInstance', { processInstanceKey });
  const { resourceKey } = deployed.resources[0];
  await call('getResource', { resourceKey });
  assert.match(await call('getResourceContent', { resourceKey }), /Tasks/);
  await call('deleteResource', { resourceKey });
  await refused(404, 'getResource', { resourceKey });
}

for (const part of [
  cluster,
  clusterVariables,
  jobsAndIncidents,
  messagesAndDecisions,
  userTasks,
  changes,
  documents,
  listeners,
  people,
  metrics,
  definitions,
]) {
  await part(definition);
  console.log(`ok ${part.name}`);
}
const contract = await (await fetch(`${process.env.CAMUNDA_REST_ADDRESS}/v2/openapi.json`)).json();
const tried = new Set([...called, 'createDeployment'].map((name) => name.toLowerCase()));
const left = Object.values(contract.paths)
  .flatMap(Object.values)
  .filter((o) => o['x-added-in-version'] !== '8.10') // version 9 of the SDK does not have these
  .map((o) => o.operationId)
  .filter((id) => id && !tried.has(id.toLowerCase()));
assert.deepEqual(left, [], 'operations that were not called');
console.log(`${tried.size} operations, all steps passed`);
process.exit(0);
