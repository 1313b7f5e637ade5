// Notes what a program can see of its sessions. It must end by itself.
import { once } from 'node:events';
import fs from 'node:fs';
import http2 from 'node:http2';
import net from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { PLAIN, servers, WAYS } from './peers.mjs';

const next = (emitter, event) => new Promise((resolve) => emitter.once(event, resolve));
const handles = () => process.getActiveResourcesInfo().filter((name) => /TCP|Pipe/.test(name)).length;
const anyPort = (value) => JSON.parse(JSON.stringify(value).replaceAll(/:\d+"/g, ':PORT"'));

function eventsOf(emitter) {
  const events = [];
  for (const name of ['response', 'goaway', 'timeout', 'error', 'close'])
    emitter.on(name, (value) => events.push([name, value?.code]));
  return next(emitter, 'close').then(() => events);
}

const CASES = {
  properties(session, peer) {
    const { socket, encrypted, alpnProtocol, originSet } = session;
    const { remoteAddress, remoteFamily, authorized, readableFlowing } = socket;
    const seen = {
      encrypted,
      alpnProtocol,
      originSet,
      remoteAddress,
      remoteFamily,
      authorized,
      readableFlowing,
    };
    const isPeer = socket.localPort === peer.socket.remotePort && socket.remotePort === peer.socket.localPort;
    const kind = [
      Object.getPrototypeOf(socket).constructor.name,
      socket.getProtocol?.(),
      socket.bytesRead > 0,
    ];
    session.close();
    return anyPort({ ...seen, isPeer, kind });
  },
  async large(session) {
    const bytes = Buffer.alloc(2 ** 19, 'some bytes');
    const echo = await buffer(session.request({ ':path': '/echo', ':method': 'POST' }).end(bytes));
    session.close();
    return echo.equals(bytes);
  },
  async timeout(session) {
    const stream = session.request({ ':path': '/silent' });
    session.setTimeout(1, () => session.destroy());
    return eventsOf(stream);
  },
  async destroy(session, peer) {
    const events = eventsOf(peer);
    session.destroy(new Error('given up'));
    return (await events).slice(0, 1);
  },
  closeWhileBusy(session) {
    const stream = session.request();
    return next(stream, 'response').then(() => session.close() ?? text(stream));
  },
  serverFails: (session) => eventsOf(session.request({ ':path': '/fail' })),
  serverCloses: (_session, peer) => peer.close(),
};

const results = {};
for (const [way, connect] of Object.entries(WAYS)) {
  const server = servers[way] ?? (way === 'upgraded' ? servers.secure : servers.plain);
  for (const [name, run] of Object.entries(CASES)) {
    const accepted = once(server, 'session');
    const session = await connect();
    const events = eventsOf(session);
    await text(session.request());
    const [peer] = await accepted;
    // After this, neither side has a frame on its way.
    await new Promise((resolve) => session.ping(resolve));
    await new Promise(setImmediate);
    results[`${way} ${name}`] = [await run(session, peer), await events];
  }
  const idle = await connect();
  await text(idle.request());
  const counts = ['unref', 'ref', 'unref'].map((method) => idle[method]() ?? handles());
  results[`${way} unref`] = counts.map((count) => count - counts[0]);
}
results.refused = await eventsOf(
  http2.connect(PLAIN, { createConnection: () => net.connect('nobody.sock') }),
);
fs.writeFileSync('results.json', JSON.stringify(results));
