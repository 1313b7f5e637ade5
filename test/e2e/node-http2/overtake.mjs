// Makes two requests that leave in one write. It releases the second once the first has its response.
import fs from 'node:fs';
import { text } from 'node:stream/consumers';
import { received, WAYS } from './peers.mjs';

const results = {};
for (const [name, connect] of Object.entries(WAYS)) {
  const session = await connect();
  const first = text(session.request({ ':path': `/first-${name}` }));
  const second = text(session.request({ ':path': `/second-${name}` }));
  results[name] = [await first, received.has(`/second-${name}`)];
  fs.existsSync(`release-${name}`);
  results[name].push(await second);
  session.close();
}
fs.writeFileSync('results.json', JSON.stringify(results));
