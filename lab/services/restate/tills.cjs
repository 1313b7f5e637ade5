// Tills that stamp loyalty cards through the nodes named as arguments, in turn, and log how each call went.
const { randomUUID } = require('node:crypto');
const { readFileSync } = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');

const nodes = process.argv.slice(2);
const log = (level, text) => process.stdout.write(`${new Date().toISOString()} ${level} ${text}\n`);

async function stamp(turn) {
  const card = `card-${1000 + Math.floor(Math.random() * 300)}`;
  const headers = { 'idempotency-key': randomUUID() };
  for (let attempt = 0; attempt < 2; attempt += 1) {
    const node = nodes[(turn + attempt) % nodes.length];
    const began = Date.now();
    try {
      const answer = await fetch(`http://${node}:8080/Card/${card}/stamp`, {
        method: 'POST',
        headers,
        signal: AbortSignal.timeout(5000),
      });
      const body = await answer.text();
      if (!answer.ok) throw new Error(`HTTP ${answer.status} ${body}`);
      return log('INFO', `stamped ${card} via ${node} in ${Date.now() - began} ms`);
    } catch (error) {
      const why = error.cause ? `${error.message}: ${error.cause.message}` : error.message;
      log(
        attempt ? 'ERROR' : 'WARN',
        `stamp of ${card} via ${node} failed (attempt ${attempt + 1}/2): ${why}`,
      );
    }
  }
}

async function main() {
  for (let turn = 0; turn < 5000; turn += 1) {
    void stamp(turn);
    await sleep(((0.5 + Math.random()) * 1000) / (Number(readFileSync('/srv/rate', 'utf8')) || 2));
  }
}

void main();
