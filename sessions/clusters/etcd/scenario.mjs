// Counts a register up, and reads it from every member after each write. `check` judges the history.
// A serializable read is answered from the member's own copy. With SAFE=1, reads are linearizable.
import { appendFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const [history, addresses] = process.argv.slice(2);
const members = addresses.split(',');
const serializable = process.env.SAFE !== '1';
const key = btoa('counter');
let clients = 0;

async function post(member, method, request) {
  const options = { method: 'POST', body: JSON.stringify(request), signal: AbortSignal.timeout(1500) };
  const response = await fetch(`http://${member}/v3/kv/${method}`, options);
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}

/** Records one operation. A write without an answer may still take effect, so its outcome is `info`. */
async function perform(f, value, operation) {
  const client = { process: clients++, f };
  const note = (type, value) => appendFileSync(history, `${JSON.stringify({ ...client, type, value })}\n`);
  note('invoke', value);
  try {
    note('ok', await operation());
    return true;
  } catch (error) {
    note(f === 'write' ? 'info' : 'fail', value);
    console.log(`no answer to a ${f}: ${error.message}`);
    return false;
  }
}

const write = (member, value) =>
  perform('write', value, () => post(member, 'put', { key, value: btoa(value) }).then(() => value));

const read = (member) =>
  perform('read', null, async () => {
    const { kvs } = await post(member, 'range', { key, serializable });
    return kvs ? Number(atob(kvs[0].value)) : null;
  });

for (let value = 1; value <= 3; value++) {
  for (let attempt = 0; !(await write(members[attempt % members.length], value)); attempt++) {
    if (attempt === 20) throw new Error('the cluster takes no writes');
    await sleep(100);
  }
  // A connected follower has applied the write by then.
  await sleep(500);
  await Promise.all(members.map(read));
}
