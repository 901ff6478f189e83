// Modification, migration, batch operations, documents, global listeners and statistics.
import assert from 'node:assert/strict';
import { call, found, refused } from './calls.mjs';

const start = async (processDefinitionId) =>
  (await call('createProcessInstance', { processDefinitionId })).processInstanceKey;

// Waits until a batch operation has finished.
async function ended({ batchOperationKey }) {
  for (;;) {
    const operation = await call('getBatchOperation', { batchOperationKey });
    if (operation.state === 'COMPLETED') return operation;
    assert.notEqual(operation.state, 'FAILED');
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}

export async function changes(definition) {
  const processInstanceKey = await start('plain');
  await call('modifyProcessInstance', { processInstanceKey, activateInstructions: [{ elementId: 'task' }] });
  await found(2, 'searchUserTasks', { filter: { processInstanceKey, state: 'CREATED' } });
  const mappingInstructions = [{ sourceElementId: 'task', targetElementId: 'task' }];
  await call('migrateProcessInstance', {
    processInstanceKey,
    targetProcessDefinitionKey: definition.plain,
    mappingInstructions,
  });
  assert.equal((await call('getProcessInstanceSequenceFlows', { processInstanceKey })).items.length, 1);

  const filter = { processInstanceKey };
  const plan = { targetProcessDefinitionKey: definition.plain, mappingInstructions };
  await ended(
    await call('modifyProcessInstancesBatchOperation', {
      filter,
      moveInstructions: [{ sourceElementId: 'task', targetElementId: 'task' }],
    }),
  );
  await ended(await call('migrateProcessInstancesBatchOperation', { filter, migrationPlan: plan }));
  await ended(await call('resolveIncidentsBatchOperation', { filter }));
  const cancelled = await ended(await call('cancelProcessInstancesBatchOperation', { filter }));
  assert.equal(cancelled.operationsCompletedCount, 1);
  const { batchOperationKey } = cancelled;
  await found(1, 'searchBatchOperations', { filter: { batchOperationKey } });
  await found(1, 'searchBatchOperationItems', { filter: { batchOperationKey } });
  for (const name of ['suspendBatchOperation', 'resumeBatchOperation', 'cancelBatchOperation']) {
    await refused(404, name, { batchOperationKey }); // it has ended
  }
  await call('deleteProcessInstance', { processInstanceKey });
  await refused(404, 'getProcessInstance', { processInstanceKey });
  await ended(
    await call('deleteProcessInstancesBatchOperation', {
      filter: { processDefinitionId: 'plain', state: 'COMPLETED' },
    }),
  );

  await start('agent');
  const inside = await found(1, 'searchElementInstances', { filter: { elementId: 'tools' } });
  await call('activateAdHocSubProcessActivities', {
    adHocSubProcessInstanceKey: inside.elementInstanceKey,
    elements: [{ elementId: 'ask' }],
  });
  await found(1, 'searchElementInstances', { filter: { elementId: 'ask' } });
  assert.deepEqual((await call('evaluateConditionals', { variables: { level: 3 } })).processInstances, []);
}

export async function documents() {
  const file = (name) => new File(['content of ' + name], name, { type: 'text/plain' });
  const { documentId, contentHash } = await call('createDocument', { file: file('a.txt') });
  await call('createDocuments', { files: [file('b.txt'), file('c.txt')] });
  await call('getDocument', { documentId, contentHash });
  await refused(403, 'createDocumentLink', { documentId, contentHash, timeToLive: 1000 });
  await call('deleteDocument', { documentId });
  await refused(404, 'getDocument', { documentId, contentHash });
}

export async function listeners() {
  const listener = { id: 'watch', type: 'watch', eventTypes: ['completing'] };
  await call('createGlobalTaskListener', listener);
  await call('updateGlobalTaskListener', { ...listener, eventTypes: ['assigning'] });
  assert.deepEqual((await call('getGlobalTaskListener', { id: 'watch' })).eventTypes, ['assigning']);
  await found(1, 'searchGlobalTaskListeners', {});
  await call('deleteGlobalTaskListener', { id: 'watch' });
}

export async function metrics() {
  const [from, to] = [new Date(Date.now() - 3_600_000).toISOString(), new Date(Date.now() + 3_600_000).toISOString()];
  const filter = { from, to, jobType: 'take' };
  assert.equal((await call('getGlobalJobStatistics', filter)).completed.count, 1);
  assert.equal((await found(1, 'getJobTypeStatistics', { filter })).failed.count, 2);
  await found(2, 'getJobWorkerStatistics', { filter });
  await call('getJobTimeSeriesStatistics', { filter: { ...filter, resolution: 'PT1H' } });
  assert.equal((await found(1, 'getJobErrorStatistics', { filter })).errorCode, 'BROKEN');
  assert.ok(
    (await call('getUsageMetrics', { startTime: from, endTime: to, withTenants: true })).tenants['<default>']
      .processInstances >= 5,
  );
}
