// A quiz that several pubs play together, on Socket.IO with the Redis adapter.
//   node pub-quiz.mjs server     takes answers, tells all tables of them, counts the players of all servers
//   node pub-quiz.mjs pub N      N tables that answer
// PACKAGES is the folder that has Socket.IO; REDIS_URL names the Redis server.
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { hostname } from 'node:os';
import { join } from 'node:path';

const load = createRequire(join(process.env.PACKAGES, 'package.json'));
const log = (level, text) => process.stdout.write(`${new Date().toISOString()} ${level}: ${text}\n`);

if (process.argv[2] === 'server') serve();
else for (let i = 1; i <= Number(process.argv[3]); i += 1) setTimeout(play, i * 700, `${hostname()}-t${i}`);

function serve() {
  const Redis = load('ioredis');
  const pub = new Redis(process.env.REDIS_URL);
  const sub = pub.duplicate();
  pub.on('error', (error) => log('error', `redis pub client: ${error.message}`));
  sub.on('error', (error) => log('error', `redis sub client: ${error.message}`));
  pub.on('ready', () => log('info', 'redis ready'));
  process.on('unhandledRejection', (error) => log('error', `unhandled rejection: ${error.stack}`));
  const http = createServer();
  const io = new (load('socket.io').Server)(http, {
    adapter: load('@socket.io/redis-adapter').createAdapter(pub, sub),
    pingInterval: 10000,
    pingTimeout: 5000,
  });
  io.on('connection', (socket) => {
    const { table } = socket.handshake.auth;
    log('info', `${table} connected (${socket.id})`);
    socket.join('quiz');
    socket.on('disconnect', (reason) => log('info', `${table} disconnected (${socket.id}): ${reason}`));
    socket.on('answer', async (points, reply) => {
      try {
        const score = await pub.zincrby('scores', points, table);
        io.to('quiz').emit('score', table, score);
        reply({ score });
      } catch (error) {
        log('error', `could not save answer of ${table}: ${error.message}`);
        reply({ error: 'internal error' });
      }
    });
  });
  setInterval(async () => {
    try {
      const all = await io.in('quiz').fetchSockets();
      log('info', `${all.length} tables online, ${io.engine.clientsCount} here`);
    } catch (error) {
      log('error', `presence update failed: ${error.message}`);
    }
  }, 5000);
  http.listen(3000, () => log('info', 'listening on *:3000'));
  process.once('SIGTERM', () => {
    log('info', 'SIGTERM received, closing');
    io.close(() => process.exit(0));
  });
}

function play(table) {
  const socket = load('socket.io-client').io('http://lb', {
    transports: ['websocket'],
    auth: { table },
    forceNew: true,
  });
  socket.on('connect', () => log('info', `[${table}] connected (${socket.id})`));
  socket.on('disconnect', (reason) => log('warn', `[${table}] disconnected: ${reason}`));
  socket.on('connect_error', (error) => log('error', `[${table}] connect_error: ${error.message}`));
  setInterval(async () => {
    try {
      const { score, error } = await socket.timeout(5000).emitWithAck('answer', Math.round(Math.random()));
      if (error) throw new Error(error);
      log('info', `[${table}] answer accepted, score ${score}`);
    } catch (error) {
      log('error', `[${table}] answer failed: ${error.message}`);
    }
  }, 4000);
}
