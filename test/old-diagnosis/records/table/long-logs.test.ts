import { describe, expect, it } from 'vitest';
import { sumBy } from '../../../../src/common/counting.ts';
import { analyzeLogs } from '../../../../src/old-diagnosis/analyze-logs.ts';
import { readLogs } from '../../../../src/old-diagnosis/records/read-logs.ts';
import { sourcesOf } from '../../../../src/old-diagnosis/records/table/sources.ts';
import { temporaryFolder } from '../../../input/files/temporary-folder.ts';
import { REQUEST } from '../../../synthetic/diagnose-logs.ts';
import { answerFor } from '../../changes/answer-for.ts';

const START_MS = Date.UTC(2026, 2, 1, 10);
const SECONDS = 20_000;
const FAULT = 18_000;
const at = (seconds) => new Date(START_MS + seconds * 1000).toISOString();

/** `linesAt` gives the lines of each second as file, offset in seconds and text or fields. */
function logs(linesAt) {
  const lines = Array.from({ length: SECONDS }, (_, s) =>
    linesAt(s).map(([file, offset, text]) => [file, s + offset, text]),
  );
  const files = {};
  for (const [file, s, text] of lines.flat().sort((a, b) => a[1] - b[1]))
    files[file] =
      `${files[file] ?? ''}${typeof text === 'string' ? `${at(s)} ${text}` : JSON.stringify({ time: at(s), ...text })}\n`;
  return files;
}

const burst = (s) =>
  s >= FAULT && s < FAULT + 30 ? [['api.log', 0.5, 'ERROR could not save the cart']] : [];

const checked = (isReadOnly) => [
  'store.log',
  0,
  { level: 'info', msg: 'volume checked', mode: isReadOnly ? 'readonly' : 'writable' },
];

/** A store whose routine line changes its mode at some time. */
const store = (fromS) =>
  logs((s) => [
    checked(s >= fromS),
    ['api.log', 0, 'INFO cart was shown'],
    ['api.log', 0.2, 'INFO page was rendered'],
    ...burst(s),
  ]);

const modeChanges = async (files) =>
  (await answerFor(files, { detail: 'full', maxBytes: 40_000 })).changes.filter(
    ({ change }) => change === 'value',
  );

/** Two workers take jobs in turn. In the fault, both take each. */
const jobs = (others) =>
  logs((s) => [
    ...(s >= FAULT && s < FAULT + 20 ? [0, 1] : [s % 2]).flatMap((worker) => [
      [`worker-${worker}.log`, worker / 20, `INFO claimed job J-${s}`],
      [`worker-${worker}.log`, 0.8 + worker / 20, `INFO finished job J-${s}`],
    ]),
    ...others(s),
  ]);

const textsOf = ({ findings }) => JSON.stringify(findings ?? []);

describe('a late episode in long logs', () => {
  it('shows the state that a routine line changed to just before it', async () => {
    expect(JSON.stringify(await modeChanges(store(FAULT - 5)))).toContain('readonly');
  });

  it('does not date a state that changed long before it at its own time', async () => {
    const changes = await modeChanges(store(FAULT - 1_000));
    expect(changes).toHaveLength(1);
    expect((Date.parse(changes[0].time) - START_MS) / 1000).toBe(FAULT - 1_000);
  });

  it('has its claims followed', async () => {
    const answer = await answerFor(jobs(burst), { detail: 'full', maxBytes: 40_000 });
    expect(textsOf(answer)).toContain(`claimed job J-${FAULT}`);
  });
});

it('follows late claims that no error points to', async () => {
  const answer = await answerFor(
    jobs(() => []),
    { detail: 'full', maxBytes: 40_000 },
  );
  expect(textsOf(answer)).toContain(`claimed job J-${FAULT}`);
});

it('follows late progress that falls without an error', async () => {
  const done = (s) => (s >= FAULT && s < FAULT + 60 && s % 20 === 0 ? s - 900 : s);
  const files = logs((s) =>
    ['import', 'export'].map((job, i) => [
      'worker.log',
      i / 2,
      { msg: 'progress', job: `${job}-1`, processed: done(s) * (i + 1) },
    ]),
  );
  expect((await answerFor(files)).findings).toMatchObject([{ pattern: 'progress-regression' }]);
});

it('finds a late lost update among all rows', async () => {
  const isLost = (s) => s >= FAULT && s < FAULT + 5;
  let balance = 0;
  const files = logs((s) =>
    [0, 1].map((i) => {
      const before = i === 1 && isLost(s) ? balance - 3 : balance;
      balance = before + 3 + i;
      return [`teller-${i}.log`, i / 10, { msg: 'balance changed', before, after: balance }];
    }),
  );
  expect((await answerFor(files)).findings).toMatchObject([{ pattern: 'lost-update' }]);
});

it('keeps the records of a requested time, whatever came before it', async () => {
  const files = logs((s) => [checked(s >= FAULT), ['api.log', 0, 'INFO cart was shown']]);
  const answer = await answerFor(files, {
    sinceMs: START_MS + (FAULT - 60) * 1000,
    detail: 'full',
    maxBytes: 40_000,
  });
  expect(JSON.stringify(answer.changes)).toContain('readonly');
});

describe('past the limit of the table', () => {
  const analyze = (files, maxRows) =>
    analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder: temporaryFolder(files), maxRows });

  it('routine records are thinned, errors are not, and all are counted', async () => {
    const context = { baseFolder: temporaryFolder(store(FAULT)), maxRows: 20_000, minIndexedBytes: 0 };
    const { pass, built } = await readLogs({ ...REQUEST, paths: ['.'] }, context);
    const all = sourcesOf(built.streamStats.values()).map(({ stats }) => stats);
    expect(pass.scan.table.size).toBeLessThan(25_000);
    expect(pass.scan.table.size + pass.scan.table.thinned).toBe(3 * SECONDS + 30);
    expect(sumBy(all, ({ count }) => count)).toBe(3 * SECONDS + 30);
    expect(all.every(({ rows }) => rows.length > 0)).toBe(true);
    expect(all.find(({ level }) => level === 'error').rows).toHaveLength(30);
  });

  it('the answer says so', async () => {
    const warningsAt = async (maxRows) => String((await analyze(store(FAULT), maxRows)).analysis.warnings);
    expect(await warningsAt(20_000)).toContain('exceeds the table');
    expect(await warningsAt(undefined)).not.toContain('exceeds the table');
  });

  it('a changed value counts the records that its rows stand for', async () => {
    const { analysis } = await analyze(store(SECONDS / 2), 20_000);
    const { count } = analysis.changes.find(({ row }) => row.during === 'readonly').row;
    expect(count / (SECONDS / 2)).toBeCloseTo(1, 1);
  });

  it('ids whose later records have no row are not taken for unfinished', async () => {
    const { analysis } = await analyze(
      logs((s) => [
        ['worker.log', 0, `INFO received job J-${s}`],
        ['worker.log', 0.5, `INFO stored job J-${s}`],
      ]),
      20_000,
    );
    expect(String(analysis.warnings)).toContain('Ids were followed only until');
    expect(analysis.findings).toEqual([]);
  });
});
