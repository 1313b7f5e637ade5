// The healthy sessions that tap-streams.test.ts records. Each stores and reads a planted secret.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Redis } from 'ioredis';

const { env } = process;
const host = '127.0.0.1';
const run = (program, ...args) => promisify(execFile)(`${env.BIN}/${program}`, args);

/** Reads a stream until it has had some text. */
function until(stream, text) {
  let seen = '';
  return new Promise((resolve) =>
    stream.on('data', (chunk) => {
      seen += chunk;
      if (seen.includes(text)) resolve();
    }),
  );
}

const scenarios = {
  async valkey() {
    const cli = (port, ...args) => run('valkey-cli', '-h', host, '-p', port, ...args);
    const [redis, worker] = [0, 1].map(() => new Redis({ host, port: Number(env.PRIMARY) }));
    await redis.set('api_key', env.PLANTED);
    worker.blpop('jobs', 0).catch(() => undefined);
    await cli(env.REPLICA, 'REPLICAOF', host, env.PRIMARY);
    while (!(await redis.info('replication')).includes('state=online')) await sleep(50);
    const monitor = spawn(`${env.BIN}/valkey-cli`, ['-h', host, '-p', env.PRIMARY, 'MONITOR']);
    await until(monitor.stdout, 'OK');
    const monitored = until(monitor.stdout, 'token:42');
    await cli(env.PRIMARY, 'SET', 'job:7', 'done');
    await cli(env.PRIMARY, 'SET', 'refresh_token:user:42', env.PLANTED);
    await cli(env.PRIMARY, '-3', 'SET', 'token:42', env.PLANTED);
    await redis.hset('user:42', 'name', 'ann', 'password', env.PLANTED);
    await redis.hgetall('user:42');
    await redis.multi().get('job:7').get('api_key').exec();
    await redis.wait(1, 0);
    await monitored;
    monitor.kill();
    worker.disconnect();
    await redis.quit();
    await cli(env.REPLICA, 'REPLICAOF', 'NO', 'ONE');
  },

  async memcached() {
    const socket = connect(Number(env.CACHE), host);
    const ask = (end, ...lines) =>
      Promise.all([until(socket, end), socket.write(`${lines.join('\r\n')}\r\n`)]);
    const quiet = ['ms job:7 4 q', 'done', 'mg none v q k', 'mg job:7 v q k', 'ms job:7 1 q ME', 'x'];
    await ask('MN', ...quiet, 'set token:42 0 0 12 noreply', env.PLANTED, 'mn');
    await ask('END', 'get job:7 token:42');
    await ask(env.PLANTED, 'mg token:42 v');
    socket.write('mg none v q\r\nquit\r\n');
    await once(socket, 'close');
    writeFileSync('api_key', env.PLANTED);
    await run('memccp', `--servers=${host}:${env.CACHE}`, 'api_key');
    await run('memccat', `--servers=${host}:${env.CACHE}`, 'api_key');
  },

  async nats() {
    const nats = createRequire(`${env.MODULES}/`)('@nats-io/transport-node');
    const open = () => nats.connect({ servers: `${host}:${env.BUS}` });
    const [service, asker] = [await open(), await open()];
    service.subscribe('db.password.get', { callback: (_, message) => message.respond(env.PLANTED) });
    service.subscribe('stock.get', { callback: (_, message) => message.respond('seven') });
    await service.flush();
    for (const subject of ['db.password.get', 'stock.get'])
      await asker.request(subject, '', { timeout: 30_000 });
    await Promise.all([service.drain(), asker.close()]);
  },

  async etcd() {
    const at = (port) => [`--endpoints=${host}:${port}`, '--command-timeout=30s', '--dial-timeout=30s'];
    const etcdctl = (...args) => run('etcdctl', ...at(env.CLIENT), ...args);
    // The election is over once a write has gone through.
    await run('etcdctl', ...at(env.LISTEN), 'put', 'ready', 'yes');
    const watch = spawn(`${env.BIN}/etcdctl`, [...at(env.CLIENT), 'watch', '--rev=1', '--prefix', '']);
    const seen = until(watch.stdout, 'second-entry');
    await etcdctl('put', 'db/password', env.PLANTED);
    await etcdctl('get', 'db/password');
    await etcdctl('put', 'job:7', 'second-entry');
    await seen;
    watch.kill('SIGINT');
    await once(watch, 'close');
    await etcdctl('get', 'job:7');
  },
};

await scenarios[process.argv[2]]();
