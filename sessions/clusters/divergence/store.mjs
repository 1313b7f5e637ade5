// A replica of a key-value store. It takes any write, and sends it to each peer once.
// With SAFE=1, its heartbeats also carry its entries, so a peer that missed a write gets it later.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const [listen, self, members] = process.argv.slice(2);
const peers = members.split(',').filter((member) => member !== self);
const reconciles = process.env.SAFE === '1';
const entries = {};
/** How many heartbeats each peer has answered. */
const heartbeats = Object.fromEntries(peers.map((peer) => [peer, 0]));

/** The higher version wins, and between concurrent writes the higher address, so the order of arrival does not matter. */
function merge(incoming) {
  for (const [key, entry] of Object.entries(incoming)) {
    const { version = 0, writer = '' } = entries[key] ?? {};
    if (entry.version > version || (entry.version === version && entry.writer > writer)) entries[key] = entry;
  }
}

async function tell(peer, path, body) {
  const options = { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(1000) };
  await (await fetch(`http://${peer}${path}`, options)).text();
}

async function write(key, value) {
  const change = { [key]: { value, version: (entries[key]?.version ?? 0) + 1, writer: self } };
  merge(change);
  const replicate = (peer) =>
    tell(peer, '/replicate', change).catch(() => console.log(`could not replicate ${key} to ${peer}`));
  await Promise.all(peers.map(replicate));
}

const [host, port] = listen.split(':');
createServer(async (request, response) => {
  try {
    if (request.method === 'PUT') await write(request.url.slice(1), await json(request));
    else if (request.method === 'POST') merge(await json(request));
    response.end(request.method === 'GET' ? JSON.stringify({ entries, heartbeats }) : '');
  } catch {
    response.writeHead(400).end();
  }
}).listen(port, host, () => console.log('accepting writes'));

peers.forEach(async (peer) => {
  for (;;) {
    await sleep(200);
    await tell(peer, '/heartbeat', reconciles ? entries : {}).then(() => heartbeats[peer]++, () => {});
  }
});
