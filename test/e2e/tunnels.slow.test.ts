// The proxy and the far server are one mock on loopback. No name is ever looked up.
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { createServer as createSecureServer } from 'node:tls';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { manifestIn, startRecording } from './recording.ts';

const FAR = 'records.example.test';
const REQUEST = 'GET /patients/7 HTTP/1.1\r\nHost: records\r\n\r\n';
const RESPONSE = 'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\ndiagnosis';
const hasTools =
  spawnSync('python3', ['-c', 'import ssl, sys; sys.exit(sys.version_info < (3, 11))']).status === 0 &&
  spawnSync('openssl', ['version']).status === 0;

/** What the client sends, in turns. The mock answers each. */
const HANDSHAKES: Record<string, (host: string) => string[]> = {
  CONNECT: (host) => [`CONNECT ${host}:443 HTTP/1.1\r\n\r\n`],
  SOCKS4a: (host) => [`\x04\x01\x01\xbb\0\0\0\x01ada\0${host}\0`],
  SOCKS5: (host) => [
    '\x05\x01\x02',
    '\x01\x03ada\x0ahunter-two',
    `\x05\x01\0\x03${String.fromCharCode(host.length)}${host}\x01\xbb`,
  ],
};

const CLIENTS = {
  'client.mjs': `import { once } from 'node:events';
    import net from 'node:net';
    import tls from 'node:tls';
    const [address, turns] = JSON.parse(process.argv[2]);
    const socket = net.connect(address, typeof address === 'number' ? '127.0.0.1' : undefined);
    for (const turn of turns) { socket.write(Buffer.from(turn, 'hex')); await once(socket, 'data'); }
    const secure = tls.connect({ socket, rejectUnauthorized: false });
    secure.write(${JSON.stringify(REQUEST)});
    console.log(String(await once(secure, 'data')));
    secure.destroy();`,
  'client.py': `import json, socket, ssl, sys
port, turns = json.loads(sys.argv[1])
plain = socket.create_connection(('127.0.0.1', port))
for turn in turns:
    plain.sendall(bytes.fromhex(turn))
    plain.recv(999)
secure = ssl._create_unverified_context().wrap_socket(plain)
secure.sendall(${JSON.stringify(REQUEST)}.encode())
print(secure.recv(999))`,
  'streams.py': `import asyncio, json, ssl, sys
async def main(port, turns):
    reader, writer = await asyncio.open_connection('127.0.0.1', port)
    for turn in turns:
        writer.write(bytes.fromhex(turn))
        await reader.read(999)
    await writer.start_tls(ssl._create_unverified_context())
    writer.write(${JSON.stringify(REQUEST)}.encode())
    print(await reader.read(999))
asyncio.run(main(*json.loads(sys.argv[1])))`,
  'plain.mjs': `import http from 'node:http';
    const [port, path] = JSON.parse(process.argv[2]);
    http.get({ host: '127.0.0.1', port, path, agent: false }, (response) => response.pipe(process.stdout));`,
};

let pem = '';

async function listen(accept: (socket: Socket) => void, path?: string): Promise<number | string> {
  const server = createServer((socket) => accept(socket.on('error', () => {})));
  onTestFinished(() => void server.close());
  await once(server.listen(path === undefined ? { host: '127.0.0.1', port: 0 } : { path }), 'listening');
  return path ?? (server.address() as AddressInfo).port;
}

async function record(client: string, argument: unknown) {
  const fault = ['--fault', '{action: hold, on: "/patients", ms: 1}'];
  const program = client.endsWith('.py') ? 'python3' : 'node';
  const { cwd, ended } = startRecording(
    ['--instrument', ...fault, '--', program, client, JSON.stringify(argument)],
    CLIENTS,
  );
  await ended;
  const { faults, command_log: log } = manifestIn(cwd);
  expect(readFileSync(join(cwd, 'run', log), 'utf8')).toContain('diagnosis');
  return { wire: readFileSync(join(cwd, 'run/wire.log'), 'utf8'), fired: faults[0].fired };
}

async function throughTunnel(client: string, turns: readonly string[], path?: string) {
  const far = createSecureServer({ key: pem, cert: pem }, (socket) =>
    socket.on('error', () => {}).once('data', () => socket.end(RESPONSE)),
  );
  const address = await listen(async (socket) => {
    for (const turn of turns) {
      await once(socket, 'data');
      socket.write(turn.startsWith('CONNECT') ? 'HTTP/1.1 200 OK\r\n\r\n' : '\x05\0');
    }
    far.emit('connection', socket);
  }, path);
  return record(client, [address, turns.map((turn) => Buffer.from(turn, 'latin1').toString('hex'))]);
}

describe.skipIf(process.platform === 'win32' || !hasTools)('a proxy on loopback', { timeout: 60_000 }, () => {
  beforeAll(() => {
    const options = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=mock -keyout -';
    pem = spawnSync('openssl', options.split(' '), { encoding: 'utf8' }).stdout;
  });

  it.for([
    ['client.mjs', 'CONNECT'],
    ['client.mjs', 'SOCKS4a'],
    ['client.mjs', 'SOCKS5'],
    ['client.py', 'CONNECT'],
    ['client.py', 'SOCKS5'],
    ['streams.py', 'CONNECT'],
  ] as const)('shows only the far address of %s after %s', async ([client, kind]) => {
    const { wire, fired } = await throughTunnel(client, HANDSHAKES[kind]?.(FAR) ?? []);
    expect(wire).toContain(`-> ${FAR}:443`);
    expect(wire).not.toMatch(/patients|diagnosis|hunter/);
    expect(fired).toBe(false);
  });

  it('does so on a Unix socket', async () => {
    const path = join(temporaryFolder(), 'proxy');
    const { wire } = await throughTunnel('client.mjs', HANDSHAKES.CONNECT?.(FAR) ?? [], path);
    expect(wire).toContain(`CONNECT ${FAR}:443`);
    expect(wire).not.toMatch(/patients|diagnosis/);
  });

  it.for([
    ['client.mjs', 'CONNECT', '[::1]'],
    ['client.py', 'SOCKS5', 'localhost'],
  ] as const)('reads %s after %s to %s', async ([client, kind, host]) => {
    const { wire, fired } = await throughTunnel(client, HANDSHAKES[kind]?.(host) ?? []);
    expect(wire).toContain('GET /patients/7');
    expect(fired).toBe(true);
  });

  it.for([
    [FAR, false],
    ['127.0.0.1', true],
  ] as const)('reads a request with a full URL of %s: %s', async ([host, isRead]) => {
    const port = await listen((socket) => socket.once('data', () => socket.end(RESPONSE)));
    const { wire, fired } = await record('plain.mjs', [port, `http://${host}/patients/7`]);
    expect(wire).toContain(host);
    expect([/patients|diagnosis/.test(wire), fired]).toEqual([isRead, isRead]);
  });
});
