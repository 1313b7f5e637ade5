// The minutes of a town council, which several clerks write at once, on ShareDB.
//   node minutes.mjs server            keeps documents in MongoDB, hears of other servers' edits through Redis
//   node minutes.mjs clerk SERVER MS   edits the minutes through that server, every MS milliseconds
// PACKAGES is the folder that has ShareDB; MONGO_URL and REDIS_URL name the stores.
import { createRequire } from 'node:module';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { format } from 'node:util';

const PORT = 8080;
const load = createRequire(join(process.env.PACKAGES, 'package.json'));
const log = (level, ...parts) =>
  process.stdout.write(`${new Date().toISOString()} ${level}: ${format(...parts)}\n`);
const ShareDB = load('sharedb');
const WebSocket = load('ws');
ShareDB.logger.setMethods(
  Object.fromEntries(['info', 'warn', 'error'].map((level) => [level, (...parts) => log(level, ...parts)])),
);

if (process.argv[2] === 'server') serve();
else write(process.argv[3], Number(process.argv[4]));

function serve() {
  const [client, observer] = ['publisher', 'subscriber'].map((role) =>
    load('redis')
      .createClient({ url: process.env.REDIS_URL })
      .on('error', (error) => log('error', `redis ${role}: ${error.message}`))
      .on('ready', () => log('info', `redis ${role} ready`)),
  );
  const backend = new ShareDB({
    db: load('sharedb-mongo')(process.env.MONGO_URL),
    pubsub: load('sharedb-redis-pubsub')({ client, observer }),
    maxSubmitRetries: 50,
  });
  backend.on('error', (error) => log('error', error.stack ?? error));
  backend.on('submitRequestEnd', (error, { collection, id }) => {
    if (error) log('error', `submit to ${collection}/${id} failed: ${error.message}`);
  });
  const server = new WebSocket.Server({ port: PORT }, () => log('info', `listening on port ${PORT}`));
  server.on('connection', (socket, request) => {
    const from = request.socket.remoteAddress?.replace('::ffff:', '') ?? 'unknown';
    log('info', `client ${from} connected`);
    socket.on('close', (code) => log('info', `client ${from} disconnected (${code})`));
    keepAlive(socket, `client ${from}`);
    backend.listen(streamOf(socket));
  });
  process.on('SIGTERM', () => {
    log('info', 'SIGTERM received, shutting down');
    for (const socket of server.clients) socket.close(1001);
    setTimeout(() => process.exit(0), 300);
  });
}

function streamOf(socket) {
  const stream = new Duplex({
    objectMode: true,
    read() {},
    write: (message, _encoding, done) => socket.send(JSON.stringify(message), () => done()),
  });
  socket.on('message', (text) => stream.push(JSON.parse(text)));
  socket.on('close', () => stream.push(null));
  return stream;
}

/** As the documentation of ws has it. */
function keepAlive(socket, peer) {
  let answered = true;
  const timer = setInterval(() => {
    if (!answered) {
      log('warn', `no pong from ${peer}, terminating`);
      return socket.terminate();
    }
    answered = false;
    socket.ping();
  }, 5000);
  socket.on('pong', () => {
    answered = true;
  });
  socket.on('close', () => clearInterval(timer));
}

function write(server, everyMs) {
  const url = `ws://${server}:${PORT}`;
  const open = () => {
    const socket = new WebSocket(url, { handshakeTimeout: 5000 });
    socket.on('open', () => keepAlive(socket, url));
    socket.on('error', (error) => log('error', `${url}: ${error.message}`));
    socket.on('close', () => setTimeout(() => connection.bindToSocket(open()), 2000));
    return socket;
  };
  const connection = new (load('sharedb/lib/client').Connection)(open());
  connection.on(
    'state',
    (state) => state !== 'connecting' && log('info', `connection to ${server}: ${state}`),
  );
  connection.on('error', (error) => log('error', `connection: ${error.message}`));
  const doc = connection.get('minutes', 'council');
  doc.on('error', (error) => log('error', `minutes/council: ${error.message}`));
  doc.subscribe(() => doc.type || doc.create({ words: 0, lines: {} }, () => {}));
  let [saved, waitingSince] = [0, undefined];
  setInterval(() => {
    if (!doc.type || waitingSince) return;
    waitingSince = Date.now();
    const edit = [
      { p: ['words'], na: 7 },
      { p: ['lines', hostname()], oi: `motion ${waitingSince} carried by show of hands` },
    ];
    doc.submitOp(edit, (error) => {
      waitingSince = undefined;
      if (error) log('error', `edit rejected: ${error.message}`);
      else saved += 1;
    });
  }, everyMs);
  setInterval(() => {
    if (Date.now() - waitingSince > 4000)
      log('warn', `edit not acknowledged for ${Date.now() - waitingSince} ms`);
    else log('info', `${saved} edits saved, document at version ${doc.version}`);
    saved = 0;
  }, 5000);
}
