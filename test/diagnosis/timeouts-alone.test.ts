// Callers give up waiting, and nothing else is told; the lines are written for this test.
import { expect, it } from 'vitest';
import { describeRule } from './describe-rule.ts';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { every, log4j, redis, service } from './write-log.ts';

const served = every(0.5, 0, 130, 'info "request completed" "status":200,"n":#');
const gaveUp = (what: string, toS = 80): string => every(1, 60, toS, `warn "${what}" "basket":"b-#"`);
const app = (name: string, ...says: string[]): Logs => ({ [`${name}.log`]: service(name)(served, ...says) });
const shops = (...says: string[]): Logs => ({ ...app('shop1', ...says), ...app('shop2', ...says) });
const cache = (...says: string[]): Logs => ({
  'sessions.log': redis(7)('0 M * Ready to accept connections', '125 M * DB saved on disk', ...says),
});
const timedOut = (server: string): string => gaveUp(`call to ${server}: request timed out`);

describeRule('a server for which all wait in vain', {
  patterns: ['process-pause'],
  fires: [
    {
      name: 'the only cache, which writes nothing meanwhile',
      pattern: 'process-pause',
      culprits: ['sessions'],
      startS: 60,
      logs: { ...shops(timedOut('sessions:6379')), ...cache() },
    },
    {
      name: 'one of several, whose log is not at hand',
      pattern: 'process-pause',
      culprits: ['queue2'],
      startS: 60,
      logs: shops(timedOut('queue2:9092')),
    },
    {
      name: 'two alike at once',
      pattern: 'process-pause',
      culprits: ['queue1', 'queue2'],
      startS: 60,
      logs: shops(timedOut('queue1:9092'), timedOut('queue2:9092')),
    },
  ],
  quiet: [
    {
      name: 'the cache writes meanwhile',
      logs: { ...shops(timedOut('sessions:6379')), ...cache(every(5, 3, 120, 'M * DB saved on disk')) },
    },
    { name: "it is somebody else's service, which may be slow", logs: shops(timedOut('carrier:443')) },
    {
      name: 'new connections to it then go unanswered too',
      logs: shops(timedOut('queue2:9092'), '105 warn "dial tcp queue2:9092: i/o timeout"'),
    },
  ],
});

it('does not say of a server without a log that it wrote nothing', () => {
  const [finding] = diagnoseLogs(shops(timedOut('queue2:9092')));
  expect(finding?.summary).toContain('has no log lines here');
});

const UNNAMED = gaveUp('no price today: request timed out', 90).replaceAll(' warn ', ' error ');
const PROBED = every(4, 60, 130, 'warn "health check of web1 failed: context deadline exceeded"');
const web = { 'web1.log': log4j('0 INFO serving'), 'web2.log': log4j('0 INFO serving') };

describeRule('one instance alone gets no answer', {
  patterns: ['asymmetric-partition'],
  fires: [
    {
      name: 'it does not say from whom',
      pattern: 'asymmetric-partition',
      culprits: ['shop1'],
      startS: 60,
      logs: { ...app('shop1', UNNAMED), ...app('shop2') },
    },
    {
      name: 'it misses a quiet server until the logs end',
      pattern: 'asymmetric-partition',
      culprits: ['edge1', 'web1'],
      startS: 60,
      logs: { ...app('edge1', PROBED), ...app('edge2'), ...web },
    },
  ],
  quiet: [
    { name: 'both instances wait', logs: shops(UNNAMED) },
    { name: 'the one that works on is another service', logs: { ...app('shop', UNNAMED), ...app('mailer') } },
    {
      name: 'both miss the quiet server',
      logs: { ...app('edge1', PROBED), ...app('edge2', PROBED), ...web },
    },
  ],
});
