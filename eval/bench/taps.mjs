// Measures a tap: the time that it adds to a round trip, beside socat if that is on the PATH, and 1 GiB through it. Linux only.
import { fork, spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { findListener, freePort } from '../../dist/experiments/taps/loopback.js';

const CLI = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));
const HOST = '127.0.0.1';
const REQUEST = '*4\r\n$4\r\nHSET\r\n$5\r\njob:7\r\n$6\r\nstatus\r\n$6\r\nactive\r\n';
const [ROUNDS, TRIPS, MEBIBYTES] = [5, 10_000, 1_024];

/** The first port answers each request, and the second answers a whole stream with its hash. */
async function serve(answerPort, hashPort) {
  const options = { noDelay: true, allowHalfOpen: true };
  const answer = (socket) => socket.on('data', () => socket.write(':1\r\n')).on('error', () => {});
  const digest = (socket) => {
    const hash = createHash('sha1');
    socket.on('data', (chunk) => hash.update(chunk)).on('end', () => socket.end(hash.digest('hex')));
    socket.on('error', () => {});
  };
  createServer(options, answer).listen(answerPort, HOST);
  createServer(options, digest).listen(hashPort, HOST);
}

const print = (line) => process.stdout.write(`${line}\n`);
const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

/** The median and the mean of a round trip, in microseconds. */
async function roundTrips(port) {
  const socket = connect({ port, host: HOST, noDelay: true });
  const times = [];
  for (let i = 0; i < TRIPS; i++) {
    const startMs = performance.now();
    socket.write(REQUEST);
    await once(socket, 'data');
    times.push(1_000 * (performance.now() - startMs));
  }
  socket.destroy();
  return { median: median(times), mean: times.reduce((sum, time) => sum + time) / TRIPS };
}

async function stream(port, head) {
  const [socket, hash, block] = [
    connect({ port, host: HOST, allowHalfOpen: true }),
    createHash('sha1'),
    randomBytes(2 ** 20),
  ];
  const chunks = [head, ...Array(MEBIBYTES).fill(block)];
  for (const chunk of chunks) hash.update(chunk);
  const startMs = performance.now();
  const [answer] = await Promise.all([text(socket), pipeline(chunks, socket)]);
  const seconds = (performance.now() - startMs) / 1_000;
  return `${answer === hash.digest('hex') ? 'unchanged' : 'CHANGED'} in ${seconds.toFixed(1)} s`;
}

async function main() {
  const [direct, hashPort, viaSocat, viaTap, hashTap] = await Promise.all(
    Array.from({ length: 5 }, freePort),
  );
  const waitFor = async (port) => {
    while (!(await findListener(port))) await sleep(50);
  };
  const out = mkdtempSync(join(tmpdir(), 'dsdebug-taps-'));
  const server = fork(fileURLToPath(import.meta.url), [direct, hashPort]);
  await waitFor(hashPort);
  const socat = spawn('socat', [
    `TCP-LISTEN:${viaSocat},bind=${HOST},fork,nodelay`,
    `TCP:${HOST}:${direct},nodelay`,
  ]);
  const hasSocat = await once(socat, 'spawn').then(Boolean, () => false);
  const taps = ['--tap', `db=${viaTap}:${direct}`, '--tap', `store=${hashTap}:${hashPort}`];
  const recorder = spawn(process.execPath, [CLI, 'record', '--port', '0', '--out', out, ...taps], {
    stdio: 'ignore',
  });
  await waitFor(hashTap);

  const ways = Object.entries({ direct, ...(hasSocat && { socat: viaSocat }), tap: viaTap }).map(
    ([name, port]) => ({ name, port, rounds: [] }),
  );
  for (let round = 0; round < ROUNDS; round++)
    for (const way of ways) way.rounds.push(await roundTrips(way.port));
  for (const { name, rounds } of ways) {
    const figures = ['median', 'mean'].map((key) => {
      const [own, plain] = [rounds, ways[0].rounds].map((all) => median(all.map((round) => round[key])));
      return `${key} ${own.toFixed(0)} µs (adds ${(own - plain).toFixed(0)})`;
    });
    print(`${name}: ${figures.join(', ')}`);
  }
  print(`1 GiB of random bytes: ${await stream(hashTap, '')}`);
  print(
    `1 GiB as one HTTP body: ${await stream(hashTap, `PUT /blob HTTP/1.1\r\nContent-Length: ${MEBIBYTES * 2 ** 20}\r\n\r\n`)}`,
  );
  const [, peakKib] = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${recorder.pid}/status`, 'utf8'));
  print(`peak memory of the recorder: ${Math.round(peakKib / 1_024)} MiB`);

  for (const child of [recorder, socat, server]) child.kill();
  await once(recorder, 'exit');
  rmSync(out, { recursive: true });
}

await (process.send ? serve(...process.argv.slice(2).map(Number)) : main());
