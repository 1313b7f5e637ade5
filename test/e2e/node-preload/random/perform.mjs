// Performs the steps of `steps.json`. Each begins an operation, and then disturbs what that was given.
// Where operations are held, the disturbance comes during the hold. Otherwise it comes when the operation is over,
// as it does after a pause that is long enough. Either way the operation must do the same.
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { finished } from 'node:stream/promises';
import tls from 'node:tls';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import program from './steps.json' with { type: 'json' };

const [mode, tcpPort, tlsPort] = process.argv.slice(2);
const home = process.cwd();
const say = (...words) => fs.writeSync(1, `${JSON.stringify(words)}\n`);
const SPELLINGS = { text: String, dotted: (name) => `./${name}`, buffer: Buffer.from, url: pathToFileURL };
/** What undoes each argument of the current step. */
let spoilers = [];

function given(value) {
  spoilers.push(() => {
    if (value instanceof URL) value.pathname = `${home}/spoiled`;
    else if (Buffer.isBuffer(value)) value.fill('!');
    else if (Array.isArray(value)) value.length = 0;
    else if (value instanceof Date) value.setTime(0);
    else if (typeof value === 'object') for (const key of Object.keys(value)) delete value[key];
  });
  return value;
}

const bytes = ({ size, fill }) => given(Buffer.alloc(size, fill));
const entriesOf = (entries) => entries.map(({ parentPath, name }) => `${parentPath} ${name}`).sort();

function call({ form }, name, ...args) {
  if (form === 'sync') return fs[`${name}Sync`](...args);
  return form === 'promise' ? fs.promises[name](...args) : promisify(fs[name])(...args);
}

/** Each prepares, and returns the function that begins the operation. */
const FILE_STEPS = {
  writeFile: (step, path) => () => call(step, 'writeFile', path, bytes(step), given({ mode: 0o664 })),
  exclusive: (step, path) => () => call(step, 'writeFile', path, step.fill, given({ flag: 'wx' })),
  appendFile: (step, path) => () => call(step, 'appendFile', path, bytes(step)),
  mkdir: (step, path) => async () => String(await call(step, 'mkdir', path, given({ recursive: true }))),
  rm: (step, path) => () => call(step, 'rm', path, given({ recursive: true })),
  unlink: (step, path) => () => call(step, 'unlink', path),
  truncate: (step, path) => () => call(step, 'truncate', path, 2),
  chmod: (step, path) => () => call(step, 'chmod', path, 0o750),
  rename: (step, path) => () => call(step, 'rename', path, step.other),
  link: (step, path) => () => call(step, 'link', path, step.other),
  symlink: (step, path) => () => call(step, 'symlink', `no-${step.other}`, path),
  copyFile: (step, path) => () => call(step, 'copyFile', path, step.other),
  cp: (step) => {
    const filter = (...paths) => Boolean(say(paths));
    return () => call(step, 'cp', step.path, `copy-${step.fill}`, given({ recursive: true, filter }));
  },
  readFile: (step, path) => async () =>
    (await call(step, 'readFile', path, given({ encoding: 'hex' }))).slice(-20),
  realpath: (step, path) => () => call(step, 'realpath', path),
  readdir: (step) => async () =>
    entriesOf(await call(step, 'readdir', step.path, given({ recursive: true, withFileTypes: true }))),
  opendir: (step) => async () => {
    const dir = await call(step, 'opendir', step.path);
    return [dir.path, entriesOf(await Array.fromAsync(dir))];
  },
  stream: (step) => () => finished(fs.createWriteStream(step.path).end(Buffer.alloc(step.size, step.fill))),
  descriptor(step) {
    const fd = fs.openSync(step.path, 'a');
    spoilers.push(() => {
      fs.closeSync(fd);
      fs.openSync(`${home}/next`, 'a');
    });
    const list = given([bytes(step), bytes(step)]);
    return async () => (await promisify(fs.writev)(fd, list)).buffers === list;
  },
  async handle(step) {
    const handle = await fs.promises.open(step.path, 'a');
    spoilers.push(() => handle.close());
    const data = bytes(step);
    return async () => (await handle.write(data)).buffer === data;
  },
};

const sockets = {};
const sent = [];
async function socketOf({ isSecure }) {
  // TLS takes a turn for a write that is not held. One that came sooner would overlap it.
  while (sockets[isSecure]?.writableLength > 0) await new Promise(setImmediate);
  if (sockets[isSecure]?.writable) return sockets[isSecure];
  const pskCallback = () => ({ psk: Buffer.alloc(16, 1), identity: 'test' });
  const secure = { ciphers: 'PSK', maxVersion: 'TLSv1.2', checkServerIdentity() {}, pskCallback };
  const socket = isSecure ? tls.connect(tlsPort, '127.0.0.1', secure) : net.connect(tcpPort, '127.0.0.1');
  say(String(await once(socket, 'data')));
  sockets[isSecure] = socket;
  return socket;
}

/** Nothing waits for a held write, so the next ones queue behind it. */
function send(start) {
  const written = new Promise((resolve, reject) => start((error) => (error ? reject(error) : resolve())));
  sent.push(written);
  return mode === 'held' ? undefined : written;
}

const SOCKET_STEPS = {
  send: (step, socket) => send((done) => socket.write(bytes(step), done)),
  sendText: (step, socket) => send((done) => socket.write(step.fill.repeat(step.size), 'utf16le', done)),
  end: (step, socket) => send((done) => socket.end(bytes(step), done)),
  destroy: (_step, socket) => void socket.destroy(),
};

const DISTURBANCES = {
  reuse() {},
  chdir: ({ folder }) => process.chdir(`${home}/${folder}`),
  umask: ({ mask }) => process.umask(mask),
  signal() {
    const timer = setInterval(() => {}, 1000);
    const heard = once(process, 'SIGUSR2');
    process.kill(process.pid, 'SIGUSR2');
    return heard.then(() => clearInterval(timer));
  },
};

const ENDINGS = {
  return() {
    for (const socket of Object.values(sockets)) socket.end();
  },
  exit: () => process.exit(3),
  throw() {
    throw new Error('the end');
  },
  async kill() {
    await Promise.all(sent);
    process.kill(process.pid, 'SIGKILL');
  },
};

const failure = (error) => [error.code, error.message, String(error.path), error.dest];

async function begin(step) {
  if (step.kind in SOCKET_STEPS) return { result: SOCKET_STEPS[step.kind](step, await socketOf(step)) };
  const start = await FILE_STEPS[step.kind](step, given(SPELLINGS[step.spelling](step.path)));
  const result = (async () => (await start()) ?? null)().catch(failure);
  // A stream opens its file in the next tick.
  await new Promise(process.nextTick);
  return { result };
}

process.umask(0o022);
for (const step of program.steps) {
  spoilers = [];
  const { result } = await begin(step).catch((error) => ({ result: failure(error) }));
  if (mode !== 'held') await result;
  const disturbed = [...spoilers.map((spoil) => spoil()), DISTURBANCES[step.disturbance](step)];
  say(step.kind, await result);
  await Promise.all(disturbed);
}
if (program.ending === 'exit' || program.ending === 'throw') {
  const { result } = await begin(program.last).catch(() => ({}));
  if (mode !== 'held') await result;
}
await ENDINGS[program.ending]();
