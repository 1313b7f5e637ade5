// Writes through each replica, waits until all of them hear each other, and compares their data.
import { setTimeout as sleep } from 'node:timers/promises';

const replicas = process.argv[2].split(',');
const states = () => Promise.all(replicas.map(async (replica) => (await fetch(`http://${replica}/`)).json()));
const heartbeats = async () => (await states()).flatMap((state) => Object.values(state.heartbeats));

for (const [i, replica] of replicas.entries()) {
  const options = { method: 'PUT', body: JSON.stringify(`agent-${i + 1}`), signal: AbortSignal.timeout(5000) };
  await fetch(`http://${replica}/owner`, options).catch((error) => console.log(`no answer: ${error.message}`));
}

// Of two more heartbeats on a link, the second was sent after the last write.
const before = await heartbeats();
for (let attempt = 0; (await heartbeats()).some((count, link) => count < before[link] + 2); attempt++) {
  if (attempt === 200) throw new Error('the replicas do not reach each other');
  await sleep(200);
}

const owners = (await states()).map(({ entries }) => entries.owner?.value);
if (new Set(owners).size > 1) {
  console.error(`the replicas disagree although they are connected: ${owners}`);
  process.exit(1);
}
console.log(`all replicas have ${owners[0]}`);
