// A counter that two clients read and write back.
import { freePort } from '#experiments/taps/loopback';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const STORE = `import { createServer } from 'node:http';
let value = 0;
createServer((request, response) => {
  const [, name, given] = request.url.split(/[/?]/);
  if (request.method === 'PUT') value = Number(given);
  if (name === 'add') value++;
  response.end(String(value));
}).listen(process.env.PORT, '127.0.0.1');`;

export const ASK = `import { request } from 'node:http';
import { text } from 'node:stream/consumers';
const askAt = (port, method, path) => new Promise((done, fail) => request({ port, host: '127.0.0.1', method, path, agent: false }, (response) => done(text(response))).on('error', fail).end());
const fail = (message) => { console.log('Error: ' + message); process.exit(1); };`;

/** The second step begins once the first has ended, or after 300 ms. `run` counts the runs from 1. */
const scenario = (port: number, step: string) => `${ASK}
import { appendFileSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
appendFileSync('runs', '.');
const run = statSync('runs').size;
const ask = (method, path) => askAt(${port}, method, path);
const step = async () => { ${step} };
const before = Number(await ask('GET', '/count'));
const first = step();
await Promise.race([first, sleep(300)]);
await Promise.all([first, step()]);
const added = await ask('GET', '/count') - before;
if (added !== 2) fail('2 were added, but the count rose by ' + added);
process.exit(0);`;

export const RACY = "await ask('PUT', '/count?' + (Number(await ask('GET', '/count')) + 1))";
export const ATOMIC = "await ask('POST', '/add')";
export const NODE = `"${process.execPath}"`;

/** A folder with `system.yaml`. @param settings further lines of that file */
export async function counterSystem(step: string, settings = '') {
  const port = await freePort();
  const cwd = temporaryFolder({
    'store.mjs': STORE,
    'check.mjs': scenario(port, step),
    'system.yaml': `services:\n  store: { run: '${NODE} store.mjs', tap: ${port} }\ncommand: '${NODE} check.mjs'\n${settings}`,
  });
  return { cwd, port };
}
