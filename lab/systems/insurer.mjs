// A motor insurer: nine Python services (FastAPI, Flask) four calls deep behind nginx; PostgreSQL, Redis.
import { call, callTree, route } from '../services/call-trees/tree.mjs';
import { incidents, timed } from '../services/everyday/call-trees.mjs';
import { SWITCH } from '../services/everyday/shared.mjs';
import { APPS } from '../services/sites/site.mjs';

const PACKAGES =
  'python3-fastapi python3-uvicorn python3-httpx python3-flask gunicorn python3-requests python3-sqlalchemy python3-psycopg2 python3-redis nginx postgresql-15 redis-server curl';
const UVICORN = '/usr/bin/python3 -u -m uvicorn --app-dir /srv/app --host 0.0.0.0 service:app'.split(' ');
const GUNICORN = [
  ...'gunicorn --chdir /srv/app --bind 0.0.0.0:8000 --access-logfile - --access-logformat'.split(' '),
  '%(h)s %(l)s %(u)s %(t)s "%(r)s" %(s)s %(b)s "%(f)s" "%(a)s" %(L)s %({traceparent}i)s',
];
const customer = (retries) => call('customers', 'GET /customers/:id', 2, { retries, passOn: true });
const SERVICES = {
  portal: {
    framework: 'fastapi',
    hosts: APPS,
    routes: [
      route('GET /api/quotes/:id', [call('quotes', 'GET /quotes/:id', 12, { passOn: true })]),
      route('POST /api/policies/:id/renew', [call('policies', 'POST /renewals/:id', 10, { passOn: true })]),
    ],
  },
  quotes: {
    framework: 'fastapi',
    hosts: ['quotes-1', 'quotes-2'],
    byAddress: true,
    routes: [
      route('GET /quotes/:id', [
        [
          call('underwriting', 'GET /decisions/:id', 5, { retries: 1, passOn: true }),
          call('tariffs', 'GET /tariffs/:id', 1.5, { retries: 1 }),
        ],
      ]),
    ],
  },
  policies: {
    framework: 'flask',
    routes: [
      route('POST /renewals/:id', [
        call('billing', 'POST /invoices/:id', 6, { passOn: true }),
        call('documents', 'POST /certificates/:id', 1.5, { optional: true }),
      ]),
    ],
  },
  underwriting: {
    framework: 'flask',
    routes: [route('GET /decisions/:id', [customer(2), call('risk', 'GET /scores/:id', 4)])],
  },
  billing: {
    framework: 'flask',
    byAddress: true,
    guarded: true,
    careless: true,
    routes: [route('POST /invoices/:id', [customer(1)])],
  },
  risk: {
    framework: 'fastapi',
    careless: true,
    routes: [route('GET /scores/:id', [call('creditbureau', 'GET /v2/reports/:id', 3)])],
  },
  documents: { framework: 'flask', routes: [route('POST /certificates/:id', [], 'summary')] },
  tariffs: { framework: 'fastapi', routes: [route('GET /tariffs/:id', [], 'cache')] },
  customers: {
    framework: 'flask',
    hosts: ['customers-1', 'customers-2'],
    threads: 2,
    routes: [route('GET /customers/:id', [], 'database')],
  },
};
const TREE = {
  name: 'insurer',
  services: SERVICES,
  thirdParty: 'creditbureau',
  file: 'service.py',
  command: ({ framework, threads = 32 }) =>
    framework === 'fastapi' ? UVICORN : [...GUNICORN, '--threads', String(threads), 'service:app'],
  env: { PYTHONUNBUFFERED: '1' },
  firstPage: '/api/quotes/1',
  pages: { 'GET /api/quotes/#': 6, 'POST /api/policies/#/renew': 4 },
  oddities: {
    'GET /api/quotes/null': 2,
    'POST /api/policies/13/renew': 1,
    'GET /.env': 1,
    'GET /robots.txt': 1,
  },
};

const IN_FLASK = 'admit(request.headers, request.remote_addr)';
const IN_FASTAPI = 'admit(request.headers, request.client.host)';
const after = (line, code) => [[line, `${line}\n            ${code}`]];
const incident = incidents(TREE);

export const system = {
  ...callTree(TREE),
  packages: PACKAGES.split(' '),
  version: ['/usr/bin/python3', '--version'],
  logFormat:
    'Python logging: "time LEVEL [logger] [trace_id=…] message", uvicorn\'s too; gunicorn with seconds and traceparent; nginx; PostgreSQL stderr; Redis',
  scenarios: timed({
    'healthy-release': incident.goodRelease('customers', [['Customer not found', 'No such customer']]),
    'healthy-scaled-down-and-up': incident.scaledDownAndUp('quotes-2'),
    'healthy-rush': incident.copedRush(),
    'middle-answers-errors': incident.answersErrors(
      'billing',
      after(IN_FLASK, `if os.path.exists("${SWITCH}") and secrets.randbelow(4): raise ApiError(503, "Busy")`),
    ),
    'middle-hangs': incident.hangs('underwriting'),
    'instance-killed': incident.killed('customers-2'),
    'leaf-cut-off': incident.cutOff('tariffs'),
    'canary-throws': incident.releaseThrows('quotes-2', after(IN_FASTAPI, 'region = {0: "north"}[id % 4]')),
    'release-slow': incident.releaseIsSlow(
      'underwriting',
      after(IN_FLASK, 'time.sleep(3 + secrets.randbelow(35) / 10)'),
    ),
    'token-rotated': incident.tokenRotated('billing', 'policies'),
    'rate-limited': incident.rateLimited('risk', 'underwriting'),
    'database-killed': incident.databaseKilled(),
    'database-slow': incident.databaseSlow(),
    'third-party-hangs': incident.thirdParty('hangs', 'risk'),
    'retry-storm': incident.retryStorm('customers', 0.7, ['quotes', 'underwriting', 'billing']),
  }),
};
