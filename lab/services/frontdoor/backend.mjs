// An instance of one of a shop's HTTP services. /srv/mode.json says what ails it: `delayMs`, `failing` (a share of
// the requests), `broken` (a path that always fails).
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const BACKGROUND_FAILURES = 0.007;
const KNOWN =
  /^\/($|health$|products\/\d+$|category\/\w+$|static\/|account\/orders$|api\/(cart|search)($|\/(items|checkout|suggest|coupons)))/;

let mode = {};
const readMode = () => {
  try {
    mode = JSON.parse(readFileSync('/srv/mode.json', 'utf8'));
  } catch {
    // Half written: the next reading has it.
  }
};
readMode();
setInterval(readMode, 500);

/** About `middle`, with a long tail. */
const about = (middle) => middle * Math.exp((Math.random() + Math.random() + Math.random() - 1.5) * 0.8);

function statusOf(method, path, query) {
  if (path === '/health') return 200;
  if (/%27|%00/.test(query)) return Math.random() < 0.5 ? 500 : 400;
  if (!KNOWN.test(path)) return 404;
  if (path === mode.broken || Math.random() < BACKGROUND_FAILURES + (mode.failing ?? 0)) return 500;
  if (path.startsWith('/static/') && Math.random() < 0.4) return 304;
  if (path === '/account/orders' && Math.random() < 0.1) return 401;
  return method === 'POST' ? 201 : 200;
}

function millisecondsOf(path) {
  if (path === '/health' || path.startsWith('/static/')) return 1;
  if (path === '/api/cart/checkout') return about(550);
  return about(path.startsWith('/api/search') ? 40 : 18);
}

const server = createServer((request, response) => {
  const [path, query = ''] = request.url.split('?');
  const status = statusOf(request.method, path, query);
  const size = status >= 400 ? status - 340 : Math.round(about(path.startsWith('/api/') ? 700 : 6000));
  const delay = path === '/health' ? 0 : about(mode.delayMs ?? 0);
  request.resume();
  setTimeout(() => {
    response.statusCode = status;
    response.end(status === 304 ? undefined : 'x'.repeat(size));
  }, millisecondsOf(path) + delay);
});
server.keepAliveTimeout = 120_000;
server.listen(8080, '0.0.0.0');
process.on('SIGTERM', () => {
  server.close(() => process.exit(0));
  setInterval(() => server.closeIdleConnections(), 50);
  setTimeout(() => process.exit(0), 2000);
});
