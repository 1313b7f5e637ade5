import { describe, expect, it } from 'vitest';
import { KINDS } from '#experiments/events/kinds';
import { slotsAfter } from '#experiments/strategies/side-by-side';

const write = (place, more = {}) => ({
  kind: KINDS.file,
  meaning: { access: 'write', places: [place] },
  ...more,
});
const read = (place) => ({ kind: KINDS.file, meaning: { access: 'read', places: [place] } });
const start = (program) => ({ kind: KINDS.program, words: `run ${program} x`, meaning: { access: 'write' } });

/** `facts` gets the number of the run. */
function slotsOf(facts) {
  const usual = { events: [], addresses: new Set(), unseen: [], programs: [], overflowed: new Set() };
  const [earlier, later] = [1, 2].map((run) => ({ ...usual, commandMs: 1_000, cpuMs: 100, ...facts(run) }));
  return slotsAfter(earlier, later, 8);
}

describe('runs go side by side', () => {
  it.each([
    ['their own ports', (run) => ({ addresses: new Set([`4000${run}`]) })],
    ['their own temporary files', (run) => ({ events: [write(`/tmp/run${run}/a`)] })],
    ['a file that they only read', () => ({ events: [read('fixture')] })],
    [
      'children that have preloads',
      () => ({ events: [start('node'), start('python3')], programs: ['dash'] }),
    ],
    [
      'a folder that exists already',
      () => {
        const request = write('/tmp');
        return { events: [request, { kind: KINDS.file, request, words: 'EEXIST', meaning: {} }] };
      },
    ],
  ])('with %s', (_, facts) => expect(slotsOf(facts)).toBe(8));

  it.each([
    [1_500, 4],
    [3_000, 2],
    [9_000, 1],
  ])('as far as the cores allow: %i ms of CPU give %i', (cpuMs, slots) =>
    expect(slotsOf(() => ({ cpuMs }))).toBe(slots),
  );
});

describe('runs go one at a time', () => {
  it.each([
    ['a fixed port', () => ({ addresses: new Set(['6379']) })],
    ['a file that both write', () => ({ events: [write('out/result')] })],
    ['a table that both write', () => ({ events: [write('shop.db stock', { kind: KINDS.statement })] })],
    ['a connection to another machine', () => ({ events: [{ kind: KINDS.outside, meaning: {} }] })],
    [
      'a connection that no preload saw',
      (run) => ({ unseen: run === 2 ? [{ from: 'psql', port: 5432 }] : [] }),
    ],
    ['a child in another language', () => ({ events: [start('git')] })],
    ['a program of the script', (run) => ({ programs: run === 2 ? ['rm'] : [] })],
    ['more events than a run keeps', () => ({ overflowed: new Set([KINDS.file]) })],
  ])('with %s', (_, facts) => expect(slotsOf(facts)).toBe(1));
});
