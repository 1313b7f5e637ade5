// The page shows what a person would grep for.
import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const sectionOf = (page: string, title: string) => {
  const lines = page.split('\n');
  const rest = lines.slice(lines.indexOf(title) + 1);
  return lines.includes(title)
    ? rest.slice(
        0,
        rest.findIndex((line) => !/^["\d]/.test(line)),
      )
    : [];
};

describe('a folded row', () => {
  const rowOf = async (lineAt: (s: number) => string | false, word: string) => {
    const log = logOf(400, (s) => [
      lineAt(s),
      s >= 300 && s % 4 === 0 && 'ERROR login refused',
      `INFO served ${s}`,
    ]);
    return (await diagnoseFiles({ 'api.log': log })).page.split('\n').find((row) => row.includes(word));
  };

  it('quotes the host that came with the incident', async () => {
    const row = await rowOf((s) => `INFO routed to db-${s < 295 ? 1 : 2} in ${s % 17} ms`, 'routed');
    expect(row).toContain('routed to db-2 in 6 ms (db-1 295x, db-2 105x from 08:04:55)  api.log:591');
  });

  it('quotes the count that changed, and names it', async () => {
    const row = await rowOf((s) => s % 100 === 0 && `INFO view updated members=${s < 300 ? 3 : 1}`, 'view');
    expect(row).toContain('members=1 (members: 3 in 3, 1 in 1 at 08:05:00)');
  });

  it('quotes the list that became shorter', async () => {
    const row = await rowOf(
      (s) => s % 50 === 0 && `INFO the ring of this node now has [a1, b1${s < 300 ? ', c1' : ''}]`,
      'a1, b1]',
    );
    expect(row).toContain('08:05:00');
  });

  it('shows an address that changes among the errors', async () => {
    const row = await rowOf(
      (s) => s >= 300 && `ERROR write failed host=10.0.0.${s < 390 ? 4 : 9}`,
      'write failed host=10.0.0.4 (',
    );
    expect(row).toContain('(10.0.0.4 90x, 10.0.0.9 10x from 08:06:30)');
  });

  it('divides values that are there all the time, and calls none new', async () => {
    const row = await rowOf((s) => `INFO routed to db-${1 + (s % 2)}`, 'routed');
    expect(row).toContain('routed to db-1 (db-1 200x, db-2 200x)');
  });

  it('does not divide by a duration or an id', async () => {
    const row = await rowOf((s) => `INFO routed request r-${s} in ${1 + (s % 2)} ms`, 'routed');
    expect(row).toContain('routed request r-0 in 1 ms (another has "r-399")  api.log');
  });
});

describe('the leading error', () => {
  const TITLE = 'Before the leading error, in the same log';
  const work = (s: number) => [`INFO picked order ord-${s + 1000}`, `INFO cache warmed in ${s % 9} ms`];

  it('comes with the lines of its id, and the one directly before it', async () => {
    const log = logOf(400, (s) => [
      ...work(s),
      s >= 300 && s % 20 === 0 && `ERROR cannot charge ord-${s + 995}`,
    ]);
    expect(sectionOf((await diagnoseFiles({ 'api.log': log })).page, TITLE)).toEqual([
      '08:04:55: picked order ord-1295  api.log:591',
      '08:05:00: picked order ord-1300  api.log:601',
      '08:05:00: cache warmed in 3 ms  api.log:602',
    ]);
  });

  it('comes with the lines of its own writer in a merged log', async () => {
    const lines = (name: string, log: string) =>
      log
        .trimEnd()
        .split('\n')
        .map((line) => `${name}  | ${line}\n`);
    const api = lines(
      'api-1',
      logOf(400, (s) => (s === 300 ? 'ERROR cannot charge' : `INFO picked order ord-${s}`)),
    );
    const db = lines(
      'db-1',
      logOf(400, (s) => `INFO checkpoint ${s}`),
    );
    const { page } = await diagnoseFiles({ 'all.log': api.flatMap((line, i) => [line, db[i]]).join('') });
    expect(sectionOf(page, TITLE).map((row) => /ord-\d+/.exec(row)?.[0])).toEqual([
      'ord-297',
      'ord-298',
      'ord-299',
    ]);
  });

  it('has no such section in a healthy run', async () => {
    expect((await diagnoseFiles({ 'api.log': logOf(400, work) }, { symptom: 'slow' })).page).not.toContain(
      TITLE,
    );
  });
});

describe('what the symptom names', () => {
  const TITLE = 'Named in the symptom';
  const files = {
    'api.log': logOf(900, (s) => [
      `INFO picked order ord-${s + 7000} job ${s} tenant=${s === 77 ? 'globex' : 'acme'}`,
      s === 101 && 'ERROR cannot price ord-7100 for customer Initech: no tariff',
    ]),
    'db.log': logOf(900, (s) => (s > 700 && s < 800 ? 'ERROR index is locked' : `INFO checkpoint ${s}`)),
  };

  it('leads, although another incident is larger', async () => {
    expect((await diagnoseFiles(files)).verdict).toMatch(/^db logged "index is locked"/);
    for (const symptom of [
      'ord-7100 was never delivered',
      'where is order 7100?',
      'api misbehaves',
      'Initech complains',
    ])
      expect((await diagnoseFiles(files, { symptom })).verdict, symptom).toMatch(
        /^api logged "cannot price ord-7100/,
      );
  });

  it.each([
    ['ord-7300 is missing', '"ord-7300" is in 1 line', 'ord-7300'],
    ['Globex sees nothing', '"Globex" is in 1 line (ignoring case)', 'tenant=globex'],
    ['job 42 never ended', '"42" is in 61 lines, 1 of them shown', 'job 42 '],
  ])('brings up its lines: %s', async (symptom, heading, text) => {
    const rows = sectionOf((await diagnoseFiles(files, { symptom })).page, TITLE);
    expect(rows).toEqual([heading, expect.stringContaining(text)]);
  });

  it.each(['ord-73 is missing', 'acme sees nothing', 'p99 rose to 500ms at 08:05'])(
    'has no lines for: %s',
    async (symptom) => {
      expect((await diagnoseFiles(files, { symptom })).page).not.toContain(TITLE);
    },
  );

  it('brings up the lines of a name that is a value', async () => {
    const line = (s: number) =>
      JSON.stringify({ time: timeAt(s), level: 'info', msg: 'served', tenant: s === 77 ? 'globex' : 'acme' });
    const log = Array.from({ length: 400 }, (_, s) => `${line(s)}\n`).join('');
    const { page } = await diagnoseFiles({ 'api.log': log }, { symptom: 'globex sees nothing' });
    expect(sectionOf(page, TITLE)).toEqual([
      '"globex" is in 1 line',
      expect.stringMatching(/globex.*api.log:78/),
    ]);
  });

  it('finds no secret', async () => {
    const log = logOf(400, (s) => (s === 9 ? 'INFO login password=Zq7sample9Value3' : `INFO served ${s}`));
    expect(
      (await diagnoseFiles({ 'api.log': log }, { symptom: 'Zq7sample9Value3 fails' })).page,
    ).not.toContain(TITLE);
  });
});

describe('errors that are spread over the run', () => {
  const verdictOf = async (lineAt: (s: number) => string | string[]) =>
    (await diagnoseFiles({ 'api.log': logOf(400, lineAt) })).verdict;

  it('are told with the work that succeeded', async () => {
    const verdict = await verdictOf((s) => [
      s % 10 === 5 ? `ERROR job ${s} failed` : `INFO job ${s} done`,
      'INFO tick',
    ]);
    expect(verdict).toContain('throughout the logs (40 of 800 records, 5%, beside 360 like "job 0 done")');
  });

  it('are told with their share of the requests', async () => {
    const verdict = await verdictOf((s) => [
      `INFO 10.0.0.7 "GET /a HTTP/1.1" ${s % 50 === 25 ? 500 : 200} 9`,
      'INFO tick',
    ]);
    expect(verdict).toContain('throughout the logs (8 of 400 logged requests, 2%)');
  });

  it('are an incident if numbered work fails, whatever it is called', async () => {
    expect(await verdictOf((s) => (s % 2 ? `ERROR payment ${s} failed: declined` : 'INFO tick'))).toMatch(
      /^api logged .*50%/,
    );
  });

  it('have a share if they are no incident', async () => {
    const verdict = await verdictOf((s) => (s % 10 === 5 ? 'ERROR stale handle' : 'INFO tick'));
    expect(verdict).toMatch(/^No change .* throughout, like "stale handle" \(40 of 400 records, 10%\)/);
  });

  it('are not those of one stretch', async () => {
    expect(await verdictOf((s) => (s > 300 ? `ERROR job ${s} failed` : `INFO job ${s} done`))).not.toContain(
      'throughout',
    );
  });
});
