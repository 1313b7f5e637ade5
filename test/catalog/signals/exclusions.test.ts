import { describe, expect, it } from 'vitest';
import { isInPath } from '#catalog/signals/exclusions';

import { matcherOf, recordOf } from './signals-fixture.ts';

const matcher = matcherOf({
  failure: [
    'events dropped',
    'queue full',
    'corruption found',
    'requeued',
    'write failed',
    'lost executor',
    'is dead',
    'is down',
  ],
});
const matches = (line: string) => matcher.match(recordOf(line)).length > 0;

describe('a failure phrase', () => {
  it.each([
    'Total num status task events dropped: 0',
    'waited due a Worker queue full = 0; waited due the total size = 0',
    'events dropped=0 sent=12',
    '{"msg":"stats","queue full":false}',
    '{"log":"{\\"events dropped\\":0}"}',
    'write failed: no, stalled: no',
    'Validation complete. No corruption found',
    'If write failed is shown, lower the batch size',
    'checking for events dropped',
    '0 sessions active, 0 requeued, 0 remaining in queue.',
  ])('is negated in: %s', (line) => expect(matches(line)).toBe(false));

  it.each([
    'Total num status task events dropped: 10',
    'events dropped: 0.5 %',
    'write failed: 0 bytes written',
    'write failed: no space left on device',
    'write failed: None',
    'Telling app of lost executor: 0',
    'node 10.0.0.3:4379 is dead: 0 connected',
    'broker: 0 is down',
    'on worker 0 write failed',
    'the casino queue full again',
    'check 7 for orders: write failed',
  ])('is not negated in: %s', (line) => expect(matches(line)).toBe(true));

  it('matches if only other words of the record are negated', () => {
    expect(matches('write failed after 3 s; events dropped: 0')).toBe(true);
  });
});

/** The phrase is marked with « and ». */
function inPath(marked: string): boolean {
  return isInPath(marked.replace(/[«»]/g, ''), marked.indexOf('«'), marked.indexOf('»') - 1);
}

describe('words', () => {
  it.each([
    '"GET /wiki/«Deadlock» HTTP/1.1" 200',
    'see https://example.com/docs/«out-of-memory» for more',
    'fetched http://web1:8080/alerts/«disk_full»',
    'path=/search?q=«deadlock» status=200',
    '{"uri":"/«deadlock»"}',
    'rotated /var/log/«deadlock».log',
  ])('are part of a path in %s', (line) => expect(inPath(line)).toBe(true));
  it.each([
    'GET /orders failed: «deadlock» detected',
    'write /srv/wal: «ENOSPC»',
    '{"uri":"/orders","err":"«ENOSPC»"}',
    'Detail "java/lang/«OutOfMemoryError»"',
    'code=killed, status=9/«KILL»',
    'write /dev/«shm failed: no space»',
  ])('are not in %s', (line) => expect(inPath(line)).toBe(false));
});
