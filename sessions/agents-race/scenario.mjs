// Wakes both agents, without waiting for the first. Ada is done long before Ben looks, unless a message is late.
import { setTimeout as sleep } from 'node:timers/promises';
import { call } from './http.mjs';

await call('board', 'PUT /tasks/lint', { owner: null });
await Promise.all([call('ada', 'POST /wake', {}), sleep(200).then(() => call('ben', 'POST /wake', {}))]);

const { doneBy } = await call('board', 'GET /tasks/lint');
if (doneBy.length !== 1) {
  console.error(`Error: task lint was done ${doneBy.length} times`);
  process.exit(1);
}
console.log('task lint was done once');
