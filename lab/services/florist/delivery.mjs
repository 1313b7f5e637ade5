// The florist's deliveries: free slots and bookings of couriers. Logs in logfmt; just ends on SIGTERM.
import { randomInt } from 'node:crypto';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

function log(level, msg, fields) {
  const pairs = Object.entries(fields).map(([key, value]) => `${key}=${value}`);
  process.stdout.write(`ts=${new Date().toISOString()} level=${level} msg="${msg}" ${pairs.join(' ')}\n`);
}

createServer(async (request, response) => {
  const began = Date.now();
  const [, what, id] = request.url.split('/');
  await sleep(randomInt(8, 45));
  const slots = randomInt(2, 9);
  response.end(JSON.stringify({ slots }));
  const took = `${Date.now() - began}ms`;
  if (what === 'bookings') log('info', 'courier booked', { order: id, van: randomInt(1, 7), took });
  else
    log('info', 'slots quoted', { postcode: id, slots, request_id: request.headers['x-request-id'], took });
}).listen(3000, '0.0.0.0', () => log('info', 'server started', { port: 3000, version: process.env.VERSION }));
