import { describe, expect, it } from 'vitest';
import type { AnalysisAnswer } from '../../../src/old-diagnosis/answer/answer-schema.ts';
import { shorten } from '../../../src/old-diagnosis/changes/shorten-text.ts';
import { atSecond, every, log4j, service } from '../../synthetic/write-log.ts';
import { answerFor } from './answer-for.ts';

const api = service('api');
const work = (fromS = 0, toS = 200) => every(1, fromS, toS, 'info "order # stored"');
/** Makes each log unique, because duplicate files are skipped. */
let nextId = 1;
const iso = (second: number) => new Date(atSecond(second)).toISOString();
const rowOf = ({ changes }: AnalysisAnswer, text: string) => changes?.find((row) => row.text.includes(text));
/** A word without digits for each number, so that every line is a template of its own. */
const word = (n: number) => n.toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'.charAt(Number(digit)));

describe('new lines', () => {
  it('are listed in time order with their values, at any level and in any words', async () => {
    const { changes } = await answerFor({
      'api.log': api(
        '0 info "listening"',
        work(),
        every(
          2,
          120.5,
          126,
          'warn "the moon is wrong" "phase":3,"trace_id":"4bf92f3577b34da6a3ce929d0e0e4736"',
        ),
        '100.5 info "switched to the spare ledger"',
      ),
    });
    expect(changes).toEqual([
      expect.objectContaining({ change: 'new', time: iso(100.5), text: 'switched to the spare ledger' }),
      {
        change: 'new',
        time: iso(120.5),
        last: iso(124.5),
        nodes: ['api'],
        count: 3,
        level: 'warn',
        file: 'api.log',
        line: 124,
        text: 'the moon is wrong phase=3',
        episode: 'E1',
        finding: 'F1',
      },
    ]);
  });

  it('include a startup line that recurs later', async () => {
    const answer = await answerFor({
      'api.log': api('0.5 info "picked a ledger"', work(), '90.5 info "picked a ledger"'),
    });
    expect(rowOf(answer, 'picked a ledger')).toMatchObject({ time: iso(90.5), count: 1 });
  });

  it('exclude a line that recurs slowly throughout', async () => {
    const answer = await answerFor({
      'api.log': api(work(), every(30, 28.5, 200, 'info "swept the cache"')),
    });
    expect(answer.changes).toBeUndefined();
  });

  it('exclude a frequent warning, which is steady', async () => {
    const answer = await answerFor({
      'api.log': api(work(), every(2, 0.5, 200, 'warn "tariff has no zone"')),
    });
    expect(answer.changes).toBeUndefined();
    expect(answer.steady).toEqual(['100x warn api (api.log:2): tariff has no zone']);
  });

  it('include lines without a time or level', async () => {
    const text = `${'polling the mailbox\n'.repeat(30)}ledger is sealed for good\n`;
    expect(rowOf(await answerFor({ 'job.log': text }), 'sealed')).toMatchObject({ line: 31, count: 1 });
  });

  it('include a startup line that only one of several peers logs', async () => {
    const banner = [
      'reading settings',
      'opening ledger',
      'warming cache',
      'binding socket',
      'ready to serve',
    ];
    const log = (...more: string[]) =>
      log4j(
        ...banner.map((text) => `0 INFO ${text}`),
        every(1, 1, 100, (n) => `INFO stored ${n + nextId++}`),
        ...more,
      );
    const answer = await answerFor({
      'db1.log': log(),
      'db2.log': log(),
      'db3.log': log('0.5 INFO using built-in defaults'),
    });
    expect(answer.changes).toMatchObject([
      { nodes: ['db3'], note: expect.stringContaining('not on its peers') },
    ]);
  });

  it('are judged against the baseline where one is given', async () => {
    const usual = [work(), '90.5 error "cache entry vanished"'];
    const answer = await answerFor(
      { 'now/api.log': api('0.5 info "compatibility mode on"', ...usual), 'good/api.log': api(...usual) },
      { paths: ['now'], baseline_paths: ['good'] },
    );
    expect(rowOf(answer, 'compatibility')?.note).toBe('not in the baseline');
    expect(answer.steady).toEqual([expect.stringMatching(/also in the baseline.*vanished/)]);
    expect(answer.findings).toEqual([]);
  });

  it('are judged against the minutes before `since`', async () => {
    const logs = { 'api.log': api(work(), every(1, 100.5, 200, 'error "the moon is wrong"')) };
    const { changes } = await answerFor(logs, { sinceMs: atSecond(100) });
    expect(changes).toMatchObject([{ text: 'the moon is wrong', time: iso(100.5) }]);
    expect(changes?.[0]?.note).toBeUndefined();
  });
});

describe('exceptions', () => {
  const withTrace = (trace: string) =>
    log4j(every(1, 0, 200, 'INFO stored #'), '100.5 ERROR request failed').replace(
      'request failed',
      `request failed\n${trace}`,
    );

  it('show the message, the deepest cause and the innermost application frame', async () => {
    const trace = [
      'shop.OrderException: cannot price order 7',
      '\tat shop.Orders.price(Orders.java:10)',
      'Caused by: java.lang.NumberFormatException: For input string: "7,5"',
      '\tat java.base/java.lang.Integer.parseInt(Integer.java:668)',
      '\tat shop.Tariff.read(Tariff.java:42)',
    ];
    expect(
      rowOf(await answerFor({ 'api.log': withTrace(trace.join('\n')) }), 'request failed'),
    ).toMatchObject({
      text: 'request failed | java.lang.NumberFormatException: For input string: "7,5"',
      exception: 'shop.OrderException: cannot price order 7',
      frame: 'shop.Tariff.read(Tariff.java:42)',
    });
  });

  it('are one row where every line of a Python traceback has a header', async () => {
    const lines = [
      'Exception during message handling',
      'Traceback (most recent call last):',
      '  File "/opt/shop/volume.py", line 12, in attach',
      '    return client.size(volume)',
      '  File "/usr/lib/python3/dist-packages/client.py", line 3, in size',
      "    return volume['size']",
      "KeyError: 'size'",
    ];
    const text = lines.map((line) => `2026-11-20 10:01:00.100 2211 ERROR shop.rpc ${line}\n`).join('');
    expect((await answerFor({ 'shop.log': text })).changes).toMatchObject([
      {
        count: 1,
        text: expect.stringContaining("KeyError: 'size'"),
        frame: expect.stringContaining('volume.py'),
      },
    ]);
  });

  it('are read from a JSON field, and a routine message does not hide a new one', async () => {
    const failed = (type: string) =>
      `error "job failed" "err":{"stack":"${type}: no good\\n    at run (/app/job.js:3:1)"}`;
    const answer = await answerFor({
      'api.log': api(work(), every(5, 0.5, 200, failed('RangeError')), `120.7 ${failed('TypeError')}`),
    });
    expect(rowOf(answer, 'TypeError')).toMatchObject({ count: 1, frame: 'run (/app/job.js:3:1)' });
    expect(rowOf(answer, 'TypeError')?.note).toBeUndefined();
    expect(answer.steady).toEqual([expect.stringContaining('RangeError')]);
  });

  it('come first in the budget, and the rest is counted', async () => {
    const noise = every(
      0.3,
      50,
      170,
      (n) => `warn "${word(n)}x ${word(n * 7)}y ${word(n * 13)}z ${'so '.repeat(n % 9)}"`,
    );
    const answer = await answerFor(
      { 'api.log': api(work(), noise, '190.5 error "the moon is wrong"') },
      { maxBytes: 6_000 },
    );
    expect(rowOf(answer, 'the moon is wrong')).toBeDefined();
    expect(JSON.stringify(answer).length).toBeLessThanOrEqual(6_000);
    expect(answer.omissions?.find(({ what }) => what.includes('changes'))?.count).toBeGreaterThan(0);
    expect(answer.other_lines).toBeUndefined();
  });
});

describe('rates', () => {
  it('show a line that stopped and resumed while its node kept logging', async () => {
    const answer = await answerFor({
      'api.log': api(work(0, 100), work(150, 200), every(2, 0.5, 200, 'info "tick"')),
    });
    expect(rowOf(answer, 'stored')).toMatchObject({
      change: 'stopped',
      time: iso(99),
      last: iso(150),
      text: expect.stringMatching(/^order \d+ stored$/),
      during: '0',
    });
  });

  it('show a line that surged', async () => {
    const answer = await answerFor({
      'api.log': api(
        work(),
        every(0.05, 120, 140, (n) => `info "order ${120 + Math.floor(n / 20)} stored"`),
      ),
    });
    expect(answer.changes).toContainEqual(expect.objectContaining({ change: 'surge', before: '60' }));
  });

  it('show a burst of server errors in an access log, but not occasional ones', async () => {
    const log = (isBad: (n: number) => boolean) =>
      Array.from(
        { length: 180 },
        (_, n) =>
          `198.51.100.7 - - [20/Nov/2026:${iso(n).slice(11, 19)} +0000] "GET / HTTP/1.1" ${isBad(n) ? 500 : 200} 16\n`,
      ).join('');
    const surgesIn = async (text: string) =>
      ((await answerFor({ 'shop.log': text })).changes ?? []).filter(({ change }) => change === 'surge');
    expect(await surgesIn(log((n) => n >= 60 && n < 100))).toContainEqual(
      expect.objectContaining({ field: 'failed requests', line: 61, count: 40 }),
    );
    expect(await surgesIn(log((n) => n % 8 === 0))).toEqual([]);
  });
});

describe('values', () => {
  const valuesIn = async (text: (n: number) => string) =>
    (await answerFor({ 'api.log': api(every(2, 0, 120, text)) })).changes?.filter(
      ({ change }) => change === 'value',
    );

  it('show a number before, during and after', async () => {
    const rows = await valuesIn((n) => `info "batch took ${n > 30 && n <= 40 ? 900 : 12}ms"`);
    expect(rows).toMatchObject([{ before: '12ms', during: '900ms', after: '12ms', time: iso(60) }]);
  });

  it('show a state, for each subject that a line reports on', async () => {
    const role = (n: number) => (n % 2 === 0 && n < 40 ? 'primary' : 'replica');
    const rows = await valuesIn((n) => `info "status" "db":"pg${n % 2}","role":"${role(n)}"`);
    expect(rows).toMatchObject([
      { field: 'role', before: 'primary', during: 'replica', text: expect.stringContaining('db=pg0') },
    ]);
  });

  it('do not show counters or jitter', async () => {
    expect(
      await valuesIn((n) => `info "progress" "done":${n * n},"waitMs":${10 + ((n * 7) % 9)}`),
    ).toBeUndefined();
  });
});

describe('the rest of the answer', () => {
  it('shows all other lines where they fit', async () => {
    const { other_lines } = await answerFor({ 'api.log': api('0 info "listening"', work(1, 200)) });
    expect(other_lines).toEqual(['api.log:1 10:00:00 listening', 'api.log:2 10:00:01 (199x) order 1 stored']);
  });

  it('describes how each log ends, and quotes an unusual last line', async () => {
    const log = (toS: number, ...more: string[]) =>
      log4j(every(1, 0, toS, 'INFO stored #'), `0.${nextId++ % 9} INFO ready`, ...more);
    const { summary } = await answerFor({
      'db1.log': log(200),
      'db2.log': log(100),
      'db3.log': log(120, '120 INFO received SIGTERM, shutting down'),
      'db4.log': `${log(200)}[2026-11-20 10:03:19,500] INFO sto`,
    });
    expect(summary.nodes.map(({ ending, last_line }) => [ending, last_line?.text])).toEqual([
      ['with the others', undefined],
      ['abruptly', 'stored 100'],
      ['graceful shutdown', undefined],
      ['mid-line', 'sto'],
    ]);
  });

  it('lists connection errors by observer and peer', async () => {
    const { peers } = await answerFor({
      'api.log': api(
        work(),
        every(2, 100.5, 110, 'error "dial tcp 10.0.0.7:5432: connect: connection refused"'),
        '150.5 error "dial tcp 10.0.0.8:6379: i/o timeout"',
      ),
    });
    expect(peers).toEqual([
      { from: 'api', to: '10.0.0.7', problem: 'refused', count: 5, time: iso(100.5), last: iso(108.5) },
      { from: 'api', to: '10.0.0.8', problem: 'connect timeout', count: 1, time: iso(150.5) },
    ]);
  });

  it('masks secrets in messages, fields and changed values', async () => {
    const answer = await answerFor({
      'api.log': api(
        every(2, 0, 200, (n) => `info "login" "password":"${n < 50 ? 'opensesame' : 'letmein now'}"`),
        '100.5 error "refused api_key=hunter2hunter2" "headers":{"authorization":"Bearer abcdefgh12345678"},"db":{"secret":"two words"}',
      ),
    });
    expect(rowOf(answer, 'refused')).toBeDefined();
    expect(JSON.stringify([answer.verdict, answer.changes, answer.other_lines])).not.toMatch(
      /opensesame|letmein| now|hunter2|abcdefgh|words/,
    );
  });
});

describe('shortening', () => {
  const filler = 'and so it went on '.repeat(20);

  it('keeps both ends of a long line', () => {
    const short = shorten(`write of block 7 ${filler}quota is 512 of 512`);
    expect(short).toMatch(/^write of block 7 .*….*quota is 512 of 512$/);
    expect(short.length).toBeLessThanOrEqual(300);
  });

  it('keeps a failure word in the middle', () => {
    expect(shorten(`${filler}permission denied for uid 7 ${filler}`)).toContain('denied for uid 7');
  });
});

describe('rare errors that come all the time', () => {
  it('are no episode beside a burst, also if they prolong the opening of the log', async () => {
    const rare = every(
      0.6,
      0.3,
      570,
      (n) => `${n % 4 ? 'warn' : 'error'} "${word(n + 700)} ${word(n * 7 + 900)}"`,
    );
    const { episodes } = await answerFor({
      'api.log': api(work(0, 570), rare, every(0.1, 397, 410, 'error "ledger rejects posting #"')),
    });
    expect(episodes).toEqual([expect.objectContaining({ start: iso(397), end: iso(409.9) })]);
  });
});
