// A machine beside the cluster: a balancer's checks that connect and hang up, a scanner that speaks HTTP to any port, a
// forgotten job with an old password. Of these it logs nothing; it logs that its own collector and its mail relay are gone.
//   node neighbour.mjs FROM_SECOND SECONDS ADDRESS:PORT...
import { lookup } from 'node:dns/promises';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import pino from 'pino';

const log = pino({ name: 'newsletter' });
const [fromSecond, runSeconds] = process.argv.slice(2, 4).map(Number);
const targets = process.argv.slice(4).map((text) => text.split(':'));

const sized = (text) => Buffer.concat([Buffer.from([0, 0, 0, text.length + 4]), Buffer.from(text, 'latin1')]);
const REDIS_LOGIN = 'AUTH reports old\r\n';
/** Port → a login that is no longer good. */
const LOGINS = {
  4222: 'CONNECT {"user":"reports","pass":"old"}\r\nPING\r\n',
  5432: sized('\0\x03\0\0user\0reports\0database\0reports\0\0'),
  6379: REDIS_LOGIN,
  26379: REDIS_LOGIN,
};

function call([host, port], words) {
  const socket = connect({ host, port: Number(port), timeout: 1_000 });
  socket.on('connect', () => (words === undefined ? socket.end() : socket.write(words)));
  socket.on('timeout', () => socket.destroy());
  socket.on('error', () => undefined);
  socket.resume();
}

/** `spread`: by what share a pause may be longer or shorter. */
async function repeat(seconds, spread, act) {
  const endMs = Date.now() + runSeconds * 1000;
  while (Date.now() < endMs) {
    await act();
    await sleep(seconds * 1000 * (1 + spread * (2 * Math.random() - 1)));
  }
}

function exportSpans() {
  const socket = connect({ host: '127.0.0.1', port: 4317 });
  socket.on('error', (err) => log.warn({ err: err.message }, 'failed to export spans'));
}

const anyOf = (list) => list[Math.floor(Math.random() * list.length)];
const guarded = targets.filter(([, port]) => port in LOGINS);
let issue = 400;

await sleep(fromSecond * 1000);
await Promise.all([
  ...targets.map(async (target) => {
    await sleep(Math.random() * 3_000);
    await repeat(3, 0, () => call(target));
  }),
  repeat(4, 0.9, () => targets.length > 0 && call(anyOf(targets), 'GET /.env HTTP/1.1\r\nHost: x\r\n\r\n')),
  repeat(5, 0, () => guarded.length > 0 && call(guarded[0], LOGINS[guarded[0][1]])),
  repeat(1, 0.5, () => log.info({ issue: issue++ }, 'newsletter rendered')),
  repeat(5, 0, exportSpans),
  repeat(7, 0.3, () =>
    lookup('relay.old.example').catch((err) => log.error({ err: err.message }, 'could not send the digest')),
  ),
]);
