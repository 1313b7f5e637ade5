// The load: buses that come into the depots, for ten minutes at most.
const { setting, sleep } = require('./common.cjs');

const DEPOTS = ['eastgate', 'harbour', 'millfield'];
const below = (n) => Math.floor(Math.random() * n);
const post = (n, body) =>
  fetch(`http://arrivals-${n}:8080/arrivals`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body,
    signal: AbortSignal.timeout(12000),
  }).then((response) => response.text());

async function main() {
  for (const end = Date.now() + 600000; Date.now() < end; ) {
    const soc = Math.random() < 0.02 ? 255 : 10 + below(70);
    const body = JSON.stringify({ bus: 4100 + below(300), depot: DEPOTS[below(3)], soc });
    const first = below(2);
    post(first + 1, body)
      .catch(() => post(2 - first, body))
      .catch(() => {});
    await sleep(((0.4 + Math.random() * 1.2) * 1000) / setting('rate', 2));
  }
}
void main();
