import { describe, expect, it, vi } from 'vitest';
import { sumBy } from '../../../../src/common/counting.ts';
import { rankLogs } from '../../../../src/diagnosis/analyze-logs.ts';
import { TimeBudget } from '../../../../src/diagnosis/read/time-budget.ts';
import { readLogs } from '../../../../src/diagnosis/records/read-logs.ts';
import { idReading } from '../../../../src/diagnosis/records/reread/beyond-budget.ts';
import { MAX_KEPT_RECORDS } from '../../../../src/diagnosis/records/stores/record-budget.ts';
import { sourcesOf } from '../../../../src/diagnosis/records/stores/sources.ts';
import { workOf } from '../../../../src/diagnosis/work/work.ts';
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

describe('a late episode in logs beyond the budget', () => {
  it('shows the state that a routine line changed to just before it', async () => {
    expect(JSON.stringify(await modeChanges(store(FAULT - 5)))).toContain('readonly');
  });

  it('does not date a state that changed long before it at its own time', async () => {
    const changes = await modeChanges(store(FAULT - 1_000));
    expect(changes).toHaveLength(1);
    expect((Date.parse(changes[0].time) - START_MS) / 1000).toBeCloseTo(FAULT - 1_000, -3);
  });

  it('has its claims followed', async () => {
    const answer = await answerFor(jobs(burst), { detail: 'full', maxBytes: 40_000 });
    expect(textsOf(answer)).toContain(`claimed job J-${FAULT}`);
    expect(String(answer.warnings)).toContain('Outside the leading episodes');
  });

  it('takes its records out of the same budget', async () => {
    const context = { baseFolder: temporaryFolder(store(FAULT)) };
    const { input, changeList } = await rankLogs({ ...REQUEST, paths: ['.'] }, new TimeBudget(context));
    const [sources, episodes] = [sourcesOf(input.built.input.logs.values()), changeList.inEpisodes];
    const kept = (some) => sumBy(some, ({ stats }) => stats.kept.length);
    expect(kept(episodes.flat())).toBeGreaterThan(1_800);
    expect(kept(sources) + kept(episodes.flat())).toBeLessThanOrEqual(MAX_KEPT_RECORDS);
  });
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

it('follows ids for a part of the time if they do not fit in memory', async () => {
  const context = { baseFolder: temporaryFolder(jobs(() => [])) };
  const input = await readLogs({ ...REQUEST, paths: ['.'] }, context);
  const { ids } = workOf(input.built.input);
  await ids.followAll(idReading(input, context, { indexed: 30_000, parsed: 30_000 }));
  expect((ids.untilMs - START_MS) / 1000 / SECONDS).toBeCloseTo(0.75, 2);
});

it('follows ids only as far as it may parse records', async () => {
  // Each line has a layout of its own, so none can be read without parsing.
  const word = (s) => s.toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'[digit]);
  const files = logs((s) =>
    ['claimed', 'finished'].map((step, i) => [
      'worker.log',
      i / 2,
      { msg: `${step} job`, job: `J-${s}`, note: `${word(s)} ${'x'.repeat(60)}` },
    ]),
  );
  const context = { baseFolder: temporaryFolder(files) };
  const input = await readLogs({ ...REQUEST, paths: ['.'] }, context);
  const { ids } = workOf(input.built.input);
  await ids.followAll(idReading(input, context, { indexed: 1_000_000, parsed: 32_000 }));
  expect((ids.untilMs - START_MS) / 1000 / SECONDS).toBeCloseTo(0.8, 2);
});

it('does not read the logs again for the names of threads', async () => {
  // Each thread starts with a line that it does not repeat.
  const starts = [...'abcdefgh'].map((letter, i) => `${letter.repeat(5)} pool${' was'.repeat(i)} opened`);
  const files = logs((s) =>
    [0, 1].map((i) => [
      'api.log',
      i / 2,
      { msg: s < 32 ? starts[s % 8] : 'page was rendered', thread_name: `exec-${(2 * s + i) % 64}` },
    ]),
  );
  const input = await readLogs({ ...REQUEST, paths: ['.'] }, { baseFolder: temporaryFolder(files) });
  const read = vi.fn(async () => true);
  await workOf(input.built.input).ids.followAll({
    read,
    span: input.built.input,
    maxRecords: Infinity,
    maxParsed: Infinity,
  });
  expect(read).not.toHaveBeenCalled();
});
