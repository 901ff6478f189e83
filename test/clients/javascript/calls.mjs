// Helpers for calling operations.
import assert from 'node:assert/strict';
import createCamundaClient from '@camunda8/orchestration-cluster-api';

export const camunda = createCamundaClient();
const now = { consistency: { waitUpToMs: 0 } };
export const called = new Set();

// call calls an operation that has to succeed.
export const call = (name, input) => {
  called.add(name);
  return camunda[name](input, now);
};
// refused calls an operation that has to fail with a status.
export const refused = async (status, name, input) => {
  called.add(name);
  await assert.rejects(
    () => camunda[name](input, { ...now, retry: false }),
    (e) => e.status === status,
    `${name} should answer ${status}`,
  );
};
// Runs a search, checks the number of results and returns the first.
export const found = async (count, name, input) => {
  const { items } = await call(name, input);
  assert.equal(items.length, count, `${name} ${JSON.stringify(input)}`);
  return items[0];
};
