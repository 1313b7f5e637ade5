// HTTP/2 servers, and each way to connect to them.
import { once } from 'node:events';
import http2 from 'node:http2';
import net from 'node:net';
import tls from 'node:tls';

const psk = Buffer.alloc(16, 1);
const SHARED_KEY = { ciphers: 'PSK', maxVersion: 'TLSv1.2', checkServerIdentity() {} };
export const CLIENT = {
  ...SHARED_KEY,
  ALPNProtocols: ['h2'],
  pskCallback: () => ({ psk, identity: 'test' }),
};
export const HOST = '127.0.0.1';

/** The paths that the servers were asked for. */
export const received = new Set();

function answer(stream, { ':path': path }) {
  received.add(path);
  stream.on('error', () => {});
  if (path === '/silent') return;
  if (path === '/fail') return stream.session.destroy(new Error('failed'));
  stream.respond();
  if (path === '/echo') stream.pipe(stream);
  else stream.end('fine');
}

async function listen(server, ...address) {
  server.on('stream', answer).on('connection', (socket) => socket.unref());
  await once(server.listen(...address).unref(), 'listening');
  return server;
}

export const servers = {
  plain: await listen(http2.createServer(), 0, HOST),
  secure: await listen(http2.createSecureServer({ ...SHARED_KEY, pskCallback: () => psk }), 0, HOST),
  unix: await listen(http2.createServer(), `h2-${process.pid}.sock`),
};
const [plainPort, securePort] = [servers.plain.address().port, servers.secure.address().port];
export const PLAIN = `http://${HOST}:${plainPort}`;
export const SECURE = `https://${HOST}:${securePort}`;

const over = (url, socket) => http2.connect(url, { createConnection: () => socket });
const ready = (socket, event = 'connect') => once(socket, event).then(() => socket);

export const WAYS = {
  plain: () => http2.connect(PLAIN),
  secure: () => http2.connect(SECURE, CLIENT),
  unix: () => over(PLAIN, net.connect(servers.unix.address())),
  connected: async () => over(PLAIN, await ready(net.connect(plainPort, HOST))),
  upgraded: async () => {
    const socket = await ready(net.connect(securePort, HOST));
    return over(SECURE, await ready(tls.connect({ ...CLIENT, socket }), 'secureConnect'));
  },
};
