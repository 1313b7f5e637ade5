// An online grocer: eight Node.js services (Express, Fastify) four calls deep behind nginx; PostgreSQL, Redis.
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { call, callTree, route } from '../services/call-trees/tree.mjs';
import { incidents, timed } from '../services/everyday/call-trees.mjs';
import { SWITCH } from '../services/everyday/shared.mjs';
import { APPS } from '../services/sites/site.mjs';

const PRICE = call('pricing', 'GET /prices/:id', 1.5, { retries: 1 });
const SERVICES = {
  storefront: {
    framework: 'express',
    hosts: APPS,
    routes: [
      route('GET /products/:id', [call('catalog', 'GET /items/:id', 5, { retries: 1, passOn: true })]),
      route('POST /carts/:id/checkout', [call('checkout', 'POST /checkouts/:id', 10, { passOn: true })]),
    ],
  },
  catalog: {
    framework: 'fastify',
    hosts: ['catalog-1', 'catalog-2'],
    routes: [
      route('GET /items/:id', [
        [
          PRICE,
          call('inventory', 'GET /stock/:id', 2, { retries: 1, passOn: true }),
          call('reviews', 'GET /ratings/:id', 0.8, { optional: true }),
        ],
      ]),
    ],
  },
  checkout: {
    framework: 'express',
    byAddress: true,
    routes: [
      route('POST /checkouts/:id', [
        PRICE,
        call('orders', 'POST /orders/:id', 5, { passOn: true }),
        call('payments', 'POST /charges/:id', 4, { passOn: true }),
      ]),
    ],
  },
  orders: {
    framework: 'fastify',
    byAddress: true,
    routes: [
      route('POST /orders/:id', [
        call('inventory', 'POST /reservations/:id', 2, { retries: 1, passOn: true }),
      ]),
    ],
  },
  payments: {
    framework: 'express',
    guarded: true,
    routes: [route('POST /charges/:id', [call('cardgate', 'POST /v1/payments/:id', 3, { passOn: true })])],
  },
  reviews: { framework: 'express', routes: [route('GET /ratings/:id', [], 'summary')] },
  pricing: {
    framework: 'fastify',
    hosts: ['pricing-1', 'pricing-2'],
    routes: [route('GET /prices/:id', [], 'cache')],
  },
  inventory: {
    framework: 'fastify',
    routes: [route('GET /stock/:id', [], 'database'), route('POST /reservations/:id', [], 'database')],
  },
};
const TREE = {
  name: 'grocer',
  services: SERVICES,
  thirdParty: 'cardgate',
  file: 'service.cjs',
  command: () => [process.execPath, '/srv/app/service.cjs'],
  env: { NODE_PATH: `${PACKAGES_FOLDER}/node_modules`, NODE_ENV: 'production' },
  firstPage: '/products/1',
  pages: { 'GET /products/#': 6, 'POST /carts/#/checkout': 4 },
  oddities: { 'GET /products/undefined': 2, 'GET /products/13': 1, 'GET /.env': 1, 'GET /favicon.ico': 1 },
};

const START = 'const result = { id };';
const first = (code) => [[START, `${code}\n  ${START}`]];
const SWITCHED = `require('node:fs').existsSync('${SWITCH}')`;
const parts = callTree(TREE);
const incident = incidents(TREE);

export const system = {
  ...parts,
  packages: ['nginx', 'postgresql-15', 'redis-server', 'curl'],
  version: ['node', '--version'],
  logFormat: "pino's JSON, of pino-http and of Fastify, with request ids; nginx; PostgreSQL stderr; Redis",
  prepare(lab) {
    installPackages(['express', 'pino', 'pino-http', 'axios', 'fastify', 'pg', 'ioredis']);
    return parts.prepare(lab);
  },
  scenarios: timed({
    'healthy-release': incident.goodRelease('pricing', [["'EX', 30", "'EX', 45"]]),
    'healthy-scaled-down-and-up': incident.scaledDownAndUp('catalog-2'),
    'healthy-rush': incident.copedRush(),
    'leaf-answers-errors': incident.answersErrors(
      'pricing',
      first(`if (${SWITCHED} && Math.random() < 0.75) throw httpError(503, 'Service Unavailable');`),
    ),
    'instance-slow': incident.slow(
      'pricing-2',
      first(`if (${SWITCHED}) await sleep(900 + Math.random() * 1800);`),
    ),
    'instance-hangs': incident.hangs('catalog-1'),
    'middle-killed': incident.killed('orders'),
    'middle-cut-off': incident.cutOff('checkout'),
    'release-throws': incident.releaseThrows(
      'orders',
      first("const slot = id % 4 === 0 ? { day: 'mon' } : undefined;\n  req.day = slot.day;"),
    ),
    'release-drops-route': incident.releaseDropsRoute('pricing', '/prices', ['catalog', 'checkout']),
    'token-rotated': incident.tokenRotated('payments', 'checkout'),
    'database-locked': incident.databaseLocked(),
    'third-party-fails': incident.thirdParty('fails', 'payments'),
    'rush-overloads-leaf': incident.rush('inventory', 0.55),
    'retry-storm': incident.retryStorm('inventory', 0.5, ['storefront', 'catalog', 'orders']),
  }),
};
