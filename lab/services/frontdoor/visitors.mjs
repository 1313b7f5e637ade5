// A shop's visitors, who come at random to each of the addresses given and do not wait for each other.
// /srv/mode.json may hold `times` (so many times the usual load) and `scanner` (requests a second of one).
import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { connect } from 'node:net';

const PER_SECOND = 11;
const LONGEST_MS = 900_000;
const SCANNER = '203.0.113.66';
const AGENTS = [
  'Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.0.0 Safari/537.36',
  'Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.1 Mobile/15E148 Safari/604.1',
  'Mozilla/5.0 (X11; Linux x86_64; rv:133.0) Gecko/20100101 Firefox/133.0',
  'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.0.0 Mobile Safari/537.36',
  'okhttp/4.12.0',
  'Mozilla/5.0 (compatible; Googlebot/2.1; +http://www.google.com/bot.html)',
];
const below = (limit) => Math.floor(Math.random() * limit);
const oneOf = (list) => list[below(list.length)];
const word = () => oneOf(['kettle', 'tent', 'boots', 'lamp', 'crash+pad', 'rope', 'panic+alarm', 'stove']);
/** Each with its share of a hundred requests. */
const REQUESTS = [
  [7, () => 'GET /'],
  [20, () => `GET /products/${1000 + below(9000)}`],
  [8, () => `GET /category/${oneOf(['camping', 'climbing', 'kitchen', 'sale'])}?page=${1 + below(4)}`],
  [11, () => `GET /static/${oneOf(['app.3f9c1e.js', 'main.81ab02.css', 'logo.svg', 'img/error.png'])}`],
  [4, () => 'GET /account/orders'],
  [2, () => `GET /${oneOf(['favicon.ico', 'apple-touch-icon.png', 'products/old-tent', 'sitemap.xml'])}`],
  [13, () => 'GET /api/cart'],
  [8, () => 'POST /api/cart/items'],
  [4, () => 'GET /api/cart/coupons'],
  [5, () => 'POST /api/cart/checkout'],
  [11, () => `GET /api/search?q=${word()}`],
  [7, () => `GET /api/search/suggest?q=${word().slice(0, 3)}`],
].flatMap(([share, make]) => Array(share).fill(make));
const PROBES = [
  ...'.env .git/config wp-login.php wp-admin/setup-config.php phpmyadmin/index.php actuator/env'.split(' '),
  ...'backup.sql admin/login xmlrpc.php .aws/credentials cgi-bin/luci config.json api/v1/users'.split(' '),
  ...['cgi-bin/../../../etc/passwd', 'index.php?s=%zz', 'api/search?q=%27+OR+1=1--', 'products/1?id=%00'],
];
const GARBAGE = ['\x16\x03\x01\x02\x00\x01\x00\x01\r\n\r\n', 'GET / HTTP/1.1\r\n\r\n', 'SSH-2.0-Go\r\n\r\n'];

const agent = new Agent({ keepAlive: true, timeout: 4000 });
let mode = {};
setInterval(() => {
  try {
    mode = JSON.parse(readFileSync('/srv/mode.json', 'utf8'));
  } catch {
    // Half written: the next reading has it.
  }
}, 500);
setTimeout(() => process.exit(0), LONGEST_MS);

function send(host, line, localAddress, userAgent, more = {}) {
  const [method, path] = line.split(' ');
  const headers = { Host: 'shop.example', 'User-Agent': userAgent, Accept: '*/*', ...more };
  const sent = request({ host, method, path, localAddress, headers, agent });
  // A few visitors go elsewhere at once; the others give up after 15 s.
  const patience = setTimeout(() => sent.destroy(), Math.random() < 0.02 ? 100 + below(500) : 15_000);
  sent.on('response', (response) => response.on('error', () => {}).resume());
  sent.on('error', () => {});
  sent.on('close', () => clearTimeout(patience));
  sent.end(method === 'POST' ? JSON.stringify({ product: 1000 + below(9000), count: 1 }) : undefined);
}

function visit(host) {
  const visitor = 2 + below(45);
  const referrer = Math.random() < 0.6 ? { Referer: 'http://shop.example/' } : {};
  send(host, oneOf(REQUESTS)(), `198.51.100.${visitor}`, AGENTS[visitor % AGENTS.length], referrer);
}

function probe(host) {
  if (Math.random() > 0.1) return send(host, `GET /${oneOf(PROBES)}`, SCANNER, 'Mozilla/5.0 zgrab/0.x');
  const socket = connect({ host, port: 80, localAddress: SCANNER });
  socket.on('error', () => {}).setTimeout(1000, () => socket.destroy());
  socket.resume().write(oneOf(GARBAGE));
}

/** Does `act` at random moments, `rate()` times a second on average. */
function repeat(rate, act) {
  const now = rate();
  const next = () => {
    if (now > 0) act();
    repeat(rate, act);
  };
  setTimeout(next, now > 0 ? (-Math.log(1 - Math.random()) * 1000) / now : 500);
}

for (const host of process.argv.slice(2)) {
  repeat(
    () => PER_SECOND * (mode.times ?? 1),
    () => visit(host),
  );
  repeat(
    () => mode.scanner ?? 0,
    () => probe(host),
  );
}
