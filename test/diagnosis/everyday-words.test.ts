// What applications say of their business in words that also tell of faults; the lines are written for this test.
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readCatalogue } from '../../src/patterns/read-catalogue.ts';
import { SignalMatcher } from '../../src/signals/signal-matcher.ts';
import { recordOf } from '../signals/signals-fixture.ts';
import { describeRule } from './describe-rule.ts';
import { app } from './everyday-logs.ts';
import { every } from './write-log.ts';

const HARMLESS = [
  'cache lookup failed for key rate:4011',
  'customer lookup failed: not found',
  'cache eviction removed 12 entries',
  'order rejected: amount is below the minimum of 10 EUR',
  'payment declined: insufficient available balance',
  'booking refused: not enough available seats',
  'validation failed: insufficient number of arguments',
  'search could only find 3 of 5 articles',
  'tenant acme is over quota for API calls',
  'request exceeds quota of 100 per minute',
  'user name invalid: no space allowed',
  'unable to extend subscription: card has expired',
  'cannot allocate stock for order 17',
  'dependency resolution failure in uploaded project',
  'OAuth state mismatch for session',
  'invitation accept failed: link was used before',
  'checkout cannot continue without an address',
  'deleted draft is not recoverable',
  'recommendations entering degraded mode',
  'upload rejected: data too large',
  'negative duration in timesheet entry',
  'download link refused: signature expired',
  'forecast drifted by 3 percent',
  'pausing worker for the night',
  'too many sessions for user anna, closing the oldest',
  'not enough votes to publish the poll',
  'meeting has too few members',
  'import aborting because the sheet is empty',
  'password hash mismatch for user anna',
  'unknown host header, serving the default site',
  'gift certificate expired',
  'insufficient active subscriptions for the discount',
  'stop writes to the audit table after closing the year',
  'deadlock detection interval is 1000 ms',
  'rate limited: too many requests from one address',
  'email already exists: duplicate entry',
  'card blocked after too many failed payments',
  'time difference between order and delivery is 3 days',
  'calendar not synchronised yet',
  'allowed clock skew is 30s',
  'your delivery time has been changed',
  'shipping address lookup failed for order 17',
  'no record found for customer 4011',
  'container state: OOMKilled=false',
  'monthly mail quota has been exceeded',
  'parking space reserved for guest 12',
  'flood stage disk watermark is 95%',
  'attachment has 12 MB, which is larger than the limit of 10 MB',
  'credit of customer 12 is above soft limit',
  'starting paging through the results',
  'memory pressure monitor started',
  'Setting the maximum file descriptor limit to 65536',
  'maximum number of connections is 100',
  'using ephemeral ports 32768-60999',
  'max file descriptors: 65536',
  'no more sessions to expire',
  'no idle connections to close',
  'pool timeout set to 30s',
  'pool: 2 in use, 0 waiting',
  'wrong version number in uploaded form',
  'next wait cycle begins in 5 s',
  'scan found 0 deadlocks',
  'export split into partitions by month',
  'cluster partition count is 271',
  'Split Brain Resolver started',
  'password length is less than the required 12',
  'minimum number of nodes is 3',
  'majority of the cluster is upgraded',
  'campaign did not get enough clicks',
  'duplicate vote on comment 12 ignored',
  'user anna voted twice for the photo',
  'found different versions of the brochure',
  'forecast diverged from sales',
  'found inconsistent spelling in the title',
  'read-your-writes enabled',
  'stale data cleanup finished',
  'guest joined the wifi hotspot',
  'hot key detection enabled',
  'max delivery attempts: 5',
  'free delivery limit is 50 EUR',
  'parcel 4 is stuck in customs',
  'category has unknown parent',
  'optional plugin skipped: missing dependency',
  'field coupon ignored (not expected)',
];

const FAULTS = {
  'hostname lookup failed for stock.internal': 'dns-failure',
  'unable to extend file base/16384': 'disk-full',
  'cannot allocate 4096 bytes': 'memory-exhaustion',
};

/** Faults as software words them, close to the harmless lines, and the signal that each states. */
const STATED = {
  'ORA-01653: unable to extend table SHOP.ORDERS by 128 in tablespace USERS': 'no-space',
  'etcdserver: no space': 'no-space',
  'failed to store changes (not enough space provided)': 'no-space',
  'flood stage disk watermark [95%] exceeded on [es1]': 'no-space',
  'Error: cannot allocate vector of size 1.5 Gb': 'out-of-memory',
  '[parent] Data too large, data for [<http_request>] would be [1.9gb]': 'memory-pressure',
  'Worker is at 81% memory usage. Pausing worker.': 'memory-pressure',
  "AMQ222038: Starting paging on address 'orders'": 'memory-pressure',
  'file descriptor limit alarm set.': 'connections-exhausted',
  'http: Accept error: accept tcp [::]:80: accept4: no buffer space available': 'connections-exhausted',
  'no record found for Query { name: Name("db."), query_type: A }': 'dns-failure',
  'ssl3_get_record:wrong version number': 'tls-failure',
  'Signature expired: 20261120T100000Z is now earlier than 20261120T100500Z': 'clock-difference',
  'The time difference between the client and server is too large': 'clock-difference',
  'systemd[1]: Time has been changed': 'time-jump',
  'Not enough active copies to meet shard count of [ALL] (have 1, needed 2)': 'quorum-lost',
  'at least 2 live ingesters required, could only find 1': 'quorum-lost',
  'too many failed ingesters': 'quorum-lost',
  'Lost at least half of the stable members, entering degraded mode': 'partition-detected',
  'servers diverged at WAL location 0/3000060 on timeline 1': 'replication-diverged',
  'this most likely means that the slave has diverged': 'replication-diverged',
  'exited: worker (exit status 1; not expected)': 'crash-loop-noted',
};

const saying = (text: string) =>
  Object.fromEntries(
    ['shop1', 'shop2', 'shop3'].map((name) => [`${name}.log`, app(name, every(3, 60, 90, `warn "${text}"`))]),
  );

describeRule('words of business', {
  patterns: [],
  fires: Object.entries(FAULTS).map(([name, pattern]) => ({ name, pattern, startS: 60, logs: saying(name) })),
  quiet: HARMLESS.map((name) => ({ name, healthy: true, logs: saying(name) })),
});

const matcher = new SignalMatcher(readCatalogue(fileURLToPath(new URL('../../patterns', import.meta.url))));

it.each(Object.entries(STATED))('reads "%s" as %s', (text, stated) => {
  expect(matcher.match(recordOf(text)).map(({ signal }) => signal)).toContain(stated);
});
