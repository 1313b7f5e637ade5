// Couriers who put parcels into lockers, through each node in turn, for ten minutes at most.
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';

const nodes = process.argv.slice(2);
const log = (level, text) => process.stdout.write(`${new Date().toISOString()} ${level} ${text}\n`);

const call = (node, line) =>
  new Promise((resolve, reject) => {
    const socket = connect(7000, node, () => socket.write(`${line}\n`));
    socket.setTimeout(5000, () => socket.destroy(new Error('no answer within 5000 ms')));
    socket.on('error', reject);
    socket.on('end', () => reject(new Error('connection closed')));
    socket.on('data', (data) => {
      const text = String(data).trim();
      if (text.startsWith('ok')) resolve();
      else reject(new Error(text));
    });
  });

async function deposit(n) {
  for (let attempt = 0; attempt < 3; attempt += 1) {
    const node = nodes[(n + attempt) % nodes.length];
    const began = Date.now();
    try {
      await call(node, `put L${n % 400} P${n}-${'0'.repeat(600)}`);
      return log('INFO', `parcel P${n} registered via ${node} in ${Date.now() - began} ms`);
    } catch (error) {
      log('WARN', `parcel P${n} via ${node} failed: ${error.message}`);
    }
  }
  log('ERROR', `parcel P${n} not registered after 3 attempts`);
}

for (let n = 1, end = Date.now() + 600000; Date.now() < end; n += 1) {
  void deposit(n);
  await new Promise((resolve) => setTimeout(resolve, 1000 / Number(readFileSync('/srv/rate', 'utf8'))));
}
