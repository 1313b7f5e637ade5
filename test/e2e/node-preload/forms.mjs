// Each form in which a program can use a file, a database, a program or a socket. Its name is in the operation's words.
import { exec, execFile, execFileSync, execSync, fork, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs, { writeFileSync } from 'node:fs';
import { open, writeFile } from 'node:fs/promises';
import http from 'node:http';
import https from 'node:https';
import { createRequire } from 'node:module';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import tls from 'node:tls';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';

export const CONTENT = 'the content of a file';
const require = createRequire(import.meta.url);
const SHARED_KEY = { ciphers: 'PSK', maxVersion: 'TLSv1.2', checkServerIdentity() {} };
const psk = Buffer.alloc(16, 1);
const CLIENT = { ...SHARED_KEY, pskCallback: () => ({ psk, identity: 'test' }) };
const SERVER = { ...SHARED_KEY, pskCallback: () => psk };

/** What the servers have got. */
export const received = new Set();
const answer = (request, response) => {
  received.add(request.url.slice(1));
  response.setHeader('connection', 'close').end('fine');
};
const echo = (socket) =>
  socket
    .on('error', () => {})
    .on('data', (line) => {
      received.add(String(line).trim().split(' ')[1]);
      socket.end('fine\n');
    });

async function listen(server, where = { port: 0, host: '127.0.0.1' }) {
  await once(server.listen(where).unref(), 'listening');
  return typeof server.address() === 'string' ? where : { ...where, port: server.address().port };
}

const at = {
  tcp: await listen(net.createServer(echo)),
  unix: await listen(net.createServer(echo), { path: `${process.pid}.sock` }),
  tls: await listen(tls.createServer(SERVER, echo)),
  http: await listen(http.createServer(answer)),
  https: await listen(https.createServer(SERVER, answer)),
};

function talk(socket, name) {
  socket.write(`say ${name}\n`);
  return text(socket);
}

async function get(client, options) {
  const [response] = await once(client.get(options), 'response');
  return text(response);
}

function check({ error }) {
  if (error) throw error;
}

const databases = {};
function database(driver) {
  const Database = driver === 'node' ? require('node:sqlite').DatabaseSync : require('better-sqlite3');
  if (!databases[driver]) {
    databases[driver] = new Database(`${driver}.db`);
    databases[driver].exec('PRAGMA synchronous = OFF; CREATE TABLE jobs (name)');
  }
  return databases[driver];
}

const INSERT = 'INSERT INTO jobs VALUES';
const statements = (driver) => ({
  [`${driver}-exec`]: (name) => database(driver).exec(`${INSERT} ('${name}')`),
  [`${driver}-run`]: (name) => database(driver).prepare(`${INSERT} (?)`).run(name),
  [`${driver}-get`]: (name) => database(driver).prepare(`${INSERT} (:name) RETURNING 1`).get({ name }),
  [`${driver}-all`]: (name) => database(driver).prepare(`${INSERT} (?) RETURNING 1`).all(name),
  [`${driver}-iterate`]: (name) => [...database(driver).prepare(`${INSERT} (?) RETURNING 1`).iterate(name)],
});

/** Whether a form has done its work, found out without an operation that has its name. */
export function hasEffect(name) {
  const rows = Object.values(databases).flatMap((each) => each.prepare('SELECT name FROM jobs').all());
  const file = fs.readdirSync('.').includes(name) && fs.statSync(name);
  const isWritten = file && (file.isDirectory() || file.size > 0);
  return isWritten || received.has(name) || rows.some((row) => row.name === name);
}

export const FORMS = {
  'file-sync': (name) => writeFileSync(name, CONTENT),
  'file-callback': (name) => promisify(fs.writeFile)(name, CONTENT),
  'file-promise': (name) => writeFile(new URL(`file://${process.cwd()}/${name}`), CONTENT),
  'file-descriptor': (name) => fs.writeSync(fs.openSync(Buffer.from(name), 'w'), CONTENT),
  async 'file-handle'(name) {
    const handle = await open(name, 'w');
    await Promise.all([handle.write(CONTENT), handle.close()]);
  },
  'file-stream': (name) => finished(fs.createWriteStream(name).end(CONTENT)),
  'file-thread': (name) => once(new Worker(new URL('write.mjs', import.meta.url), { argv: [name] }), 'exit'),
  async 'file-child'(name) {
    const env = { ...process.env, NODE_OPTIONS: '--no-deprecation' };
    const [status] = await once(fork('write.mjs', [name], { env, stdio: 'ignore' }), 'exit');
    if (status !== 0) throw Object.assign(new Error('failed'), { code: `exit ${status}` });
  },
  ...statements('node'),
  'node-tag': (name) => database('node').createTagStore().run`INSERT INTO jobs VALUES (${name})`,
  ...statements('better'),
  'better-bind': (name) => database('better').prepare(`${INSERT} (?)`).bind(name).run(),
  'program-spawn': (name) => once(spawn('mkdir', [name]), 'exit'),
  'program-exec': (name) => promisify(exec)(`mkdir ${name}`),
  'program-file': (name) => promisify(execFile)('mkdir', [name]),
  'blocking-spawn': (name) => check(spawnSync('mkdir', [name])),
  'blocking-exec': (name) => execSync(`mkdir ${name}`),
  'blocking-file': (name) => execFileSync('mkdir', [name]),
  'socket-tcp': (name) => talk(net.connect(at.tcp), name),
  'socket-unix': (name) => talk(net.connect(at.unix.path), name),
  'socket-tls': (name) => talk(tls.connect({ ...at.tls, ...CLIENT }), name),
  async 'socket-upgrade'(name) {
    const socket = net.connect(at.tls);
    await once(socket, 'connect');
    return talk(tls.connect({ socket, ...CLIENT }), name);
  },
  'socket-onread'(name) {
    const socket = net.connect({ ...at.tcp, onread: { buffer: Buffer.alloc(64), callback() {} } });
    socket.write(`say ${name}\n`);
    return once(socket, 'close');
  },
  'web-plain': (name) => get(http, { ...at.http, path: `/${name}` }),
  'web-secure': (name) => get(https, { ...at.https, ...CLIENT, path: `/${name}` }),
  'web-fetch': async (name) => (await fetch(`http://127.0.0.1:${at.http.port}/${name}`)).text(),
};

/** Sends two lines and gives up on the link, and returns what its server then gets. */
export async function sendAndLeave(name, leave) {
  const isSecure = name.includes('tls');
  const { promise, resolve } = Promise.withResolvers();
  const collect = (socket) => resolve(text(socket));
  const where = await listen(isSecure ? tls.createServer(SERVER, collect) : net.createServer(collect));
  const socket = isSecure ? tls.connect({ ...where, ...CLIENT }) : net.connect(where);
  await once(socket, isSecure ? 'secureConnect' : 'connect');
  for (const line of ['first', 'second']) socket.write(`${line} ${name}\n`);
  await leave(socket);
  fs.existsSync(`left-${name}`);
  return promise;
}
