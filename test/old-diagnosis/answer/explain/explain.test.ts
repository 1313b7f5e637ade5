import { describe, expect, it } from 'vitest';
import { loadCatalog } from '../../../../src/catalog/patterns/load-catalog.ts';
import { quoteMessage } from '../../../../src/old-diagnosis/answer/explain/format.ts';
import { render } from '../../../../src/old-diagnosis/answer/explain/messages.ts';
import { chooseQuotes } from '../../../../src/old-diagnosis/answer/explain/quotes.ts';
import { type Candidate, cite } from '../../../../src/old-diagnosis/causes/detectors/detector.ts';
import { candidate, findingsFor } from '../../../synthetic/candidates.ts';
import { nodeOf, observed } from '../../../synthetic/observations.ts';
import { atSecond } from '../../../synthetic/write-log.ts';

const [db1, db2] = ['db1', 'db2'].map(nodeOf);
const HEADER = '2026-11-20 10:00:00,000 ERROR ';

describe('a message', () => {
  const evidence = [10, 30].map((second) =>
    cite(observed(second, db1, 'no-space', [], { text: `${HEADER}No space left.` }), 5),
  );
  const data = {
    peers: [db1, db2],
    nobody: [],
    gap: 25_000,
    share: 0.5,
    n: 1,
    yes: true,
    no: false,
    text: '<node>',
  };
  const fault = candidate('disk-full', db1, [10, 40], 0.9, { evidence, message: { id: 'test', data } });

  it.each([
    ['<node> for <duration>, until <end>', 'db1 for 30 s, until 10:00:40'],
    ['<during>, and <onset>', 'From 10:00:10 to 10:00:40, and at 10:00:10'],
    ['<lines>', 'From 10:00:10 to 10:00:30, db1 logged 2 lines such as "No space left"'],
    ['<peers>: <gap:duration>, <share:percent>, <n:count:retry:retries>', 'db1 and db2: 25 s, 50%, 1 retry'],
    ['<yes?><!no?>shown', 'shown'],
    ['values stay text: <text>', 'values stay text: <node>'],
  ])('fills in %s', (template, expected) => expect(render(template, fault)).toBe(expected));

  it.each(['<missing>', '<nobody>', '<no?>text', '<!yes?>text', '<affected>'])(
    'is left out for %s',
    (template) => expect(render(template, fault)).toBeUndefined(),
  );
});

describe('advice', () => {
  const { patterns } = loadCatalog();
  const advice = (more: Partial<Candidate> = {}, options = {}, pattern = 'quorum-loss') =>
    findingsFor([candidate(pattern, db2, [10, 40], 0.9, more)], options)[0]?.recommendations ?? [];
  const lasting = { interval: { startMs: atSecond(10), endMs: undefined } };

  it('differs between a fault that lasts and one that is over, and names the node', () => {
    expect(advice(lasting)[0]).toContain('db2');
    expect(advice()[0]).toMatch(/db2.*10:00:10/);
    expect(advice()[0]).not.toBe(advice(lasting)[0]);
  });

  it('assumes that a fault lasts if nothing confirms its end, or the logs have no timestamps', () => {
    const evidence = [cite(observed(10, db2, 'quorum-lost', [], { untimed: true }), 5)];
    expect(advice({ caveats: { endUnconfirmed: true } })).toEqual(advice(lasting));
    expect(advice({ evidence })).toEqual(advice(lasting));
  });

  it("is the pattern's mitigations if no node is at fault", () => {
    expect(advice({ culprits: [] })).toEqual(patterns.get('quorum-loss')?.mitigations.slice(0, 4));
  });

  it("begins with the message's own step while that applies", () => {
    const message = { id: 'test', data: { command: 'df' } };
    expect(advice({ ...lasting, message })[0]).toBe('run df');
    expect(advice({ message })).not.toContain('run df');
  });

  it('gives the start no more exactly than it is known', () => {
    const onset = { earliestMs: atSecond(2), latestMs: atSecond(10) };
    expect(advice({ onset })[0]).toContain('between 10:00:02 and 10:00:10');
  });

  it('follows the reason that the evidence gives', () => {
    const failure = observed(10, db2, 'startup-failed');
    const observations = [failure, { ...failure, signal: 'port-taken' }];
    expect(advice({ evidence: [cite(failure, 5)] }, { observations }, 'crash-loop')[0]).toMatch(
      /port on db2/,
    );
  });
});

describe('a quoted message', () => {
  it.each(['"deadlock detected"', '{"message":"deadlock detected"}'])(
    'includes the error field %s',
    (err) => {
      const text = `{"level":"error","time":"2026-11-20T10:00:00Z","err":${err},"msg":"transfer failed"}`;
      expect(quoteMessage(text)).toBe('"transfer failed: deadlock detected"');
    },
  );

  it('keeps the matched phrase of a long line', () => {
    const quote = quoteMessage(
      `${HEADER}${'while writing a segment '.repeat(9)}no space left on device`,
      'no space left',
    );
    expect(quote).toMatch(/^"….*no space left on device"$/);
    expect(quote.length).toBeLessThanOrEqual(82);
  });

  it('masks a secret wherever the cut falls', () => {
    for (let padding = 0; padding < 80; padding++) {
      const text = `${HEADER}login with password: hunter2secret ${'x'.repeat(padding)} was denied`;
      expect(quoteMessage(text, 'was denied')).not.toContain('secret');
    }
  });
});

describe('the lines that are quoted first', () => {
  const ofPeer = { file: 'b', line: 9, timeMs: 0, text: 'lost db1', node: db2, weight: 3 };
  function order(texts: string[], apartMs: number): number[] {
    const own = texts.map((text, i) => ({
      file: 'a',
      line: i + 1,
      timeMs: i * apartMs,
      text,
      node: db1,
      weight: 4,
    }));
    return chooseQuotes([ofPeer, ...own], []).map(({ line }) => line);
  }

  it.each([
    ['another node to a third line of a template', ['try 1', 'try 2', 'try 3'], 1000, [1, 2, 9, 3]],
    ['another node to a third line of one node', ['no leader', 'election', 'no quorum'], 1000, [1, 2, 9, 3]],
    ['another node to more of one instant', ['no leader', 'election'], 1, [1, 9, 2]],
    [
      'one copy of a line that was written twice at once',
      ['no leader', 'no leader', 'election'],
      1,
      [1, 9, 3],
    ],
  ])('prefer %s', (_, texts, apartMs, expected) => expect(order(texts, apartMs)).toEqual(expected));

  it('prefer the error in a stack trace to the first line of its record', () => {
    const first = { file: 'a', line: 1, timeMs: 0, text: 'lost the leader', node: db1, weight: 5 };
    const error = { ...first, line: 2, text: 'Read timed out', weight: 1 };
    const linesWith = (head: string): number[] =>
      chooseQuotes([first, ofPeer, { ...error, head }], []).map(({ line }) => line);
    expect(linesWith(first.text)).toEqual([2, 9]);
    expect(linesWith('another record')).toEqual([1, 9, 2]);
  });
});
