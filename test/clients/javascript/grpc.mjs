// Runs a job worker over gRPC. Arguments: address, BPMN file.
import assert from 'node:assert/strict';
import zeebe from 'zeebe-node';

const [address, model] = process.argv.slice(2);
const client = new zeebe.ZBClient(address, { useTLS: false, loglevel: 'NONE', longPoll: 10_000 });

const { clusterSize, gatewayVersion } = await client.topology();
assert.equal(clusterSize, 1);
assert.match(gatewayVersion, /^8\.10\./);
const deployed = await client.deployResource({ processFilename: model });
assert.equal(deployed.deployments[0].process.bpmnProcessId, 'parcel');
console.log('ok topology and deployment');

const worked = new Set();
const done = new Promise((resolve) => {
  client.createWorker({
    taskType: 'pack',
    taskHandler: (job) => {
      assert.equal(job.customHeaders.box, 'small');
      if (job.retries === 1) return job.fail({ errorMessage: 'once more', retries: 5 });
      worked.add(job.variables.parcelId);
      if (worked.size === 20) setTimeout(resolve, 0);
      return job.complete({ packed: true });
    },
  });
});
for (let i = 0; i < 20; i++) {
  await client.createProcessInstance({ bpmnProcessId: 'parcel', variables: { parcelId: `node-${i}` } });
}
await done;
console.log('ok 20 jobs, each of which fails once');

await assert.rejects(
  () => client.createProcessInstance({ bpmnProcessId: 'missing', variables: {} }),
  (e) => e.code === 5,
);
await client.publishMessage({ name: 'parcel arrived', correlationKey: 'nobody', variables: {}, timeToLive: 1000 });
console.log('ok a refusal and a message');
await client.close();
console.log('all steps passed');
process.exit(0);
