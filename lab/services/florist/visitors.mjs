// The florist's customers, for an hour at most: node visitors.mjs VIEWS ORDERS (each a second).
import { randomInt } from 'node:crypto';
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

async function repeat(perSecond, method, path) {
  for (let i = 0; i < perSecond * 3600; i += 1) {
    const options = { method, agent: false, signal: AbortSignal.timeout(8000) };
    request(`http://storefront:8080${path()}`, options, (response) => response.resume())
      .on('error', () => {})
      .end();
    await sleep(((0.4 + 1.2 * Math.random()) * 1000) / perSecond);
  }
}

const [views, orders] = process.argv.slice(2).map(Number);
// Bouquet 41 is no longer sold, but there are links to it.
void repeat(views, 'GET', () => `/bouquets/${randomInt(1, 42)}`);
void repeat(orders, 'POST', () => `/bouquets/${randomInt(1, 41)}/order`);
