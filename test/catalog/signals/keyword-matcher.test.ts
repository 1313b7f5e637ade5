import { describe, expect, it } from 'vitest';
import { loadCatalog } from '../../../src/catalog/patterns/load-catalog.ts';
import { hintMatcher } from '../../../src/catalog/signals/keyword-matcher.ts';

const { hints } = loadCatalog();
const find = hintMatcher(hints);
const hintIn = (message: string): string | undefined => find(message)?.signal;

describe.each(hints)('the hint at $signal', ({ signal, says, silent }) => {
  it.each(says)('matches: %s', (message) => {
    expect(hintIn(message)).toBe(signal);
  });

  it.each(silent)('does not match: %s', (message) => {
    expect(hintIn(message)).not.toBe(signal);
  });
});

describe('the words of a message', () => {
  it.each([
    ['PeerLost(db2)', 'peer-unreachable'],
    ['state=peer_lost', 'peer-unreachable'],
    ['db2: Full -> Down', 'peer-unreachable'],
    ['db2: 3 failed', 'peer-unreachable'],
    ['db2: timeout after 5s', 'connection-timeout'],
    ['relayd ready.', 'process-started'],
    ["couldn't resolve db2", 'dns-failure'],
  ])('count in %s', (message, signal) => {
    expect(hintIn(message)).toBe(signal);
  });

  it.each([
    'relayd ready for the next job',
    'download of db2 begins',
    'failover candidate is db2',
    'db2: Down -> Init',
    'db2: 0 failed, lost=0, "dead":false',
    'db2: timeout=5s',
  ])('do not count in %s', (message) => {
    expect(hintIn(message)).toBeUndefined();
  });
});

it('reads the longest message, even if every second letter begins a word', () => {
  expect(hintIn(`${'aB'.repeat(194)} PeerLost`)).toBe('peer-unreachable');
});
