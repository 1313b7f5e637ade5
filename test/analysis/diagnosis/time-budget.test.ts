import { afterEach, describe, expect, it, vi } from 'vitest';
import { analyzeLogsToolOutput } from '#analysis/diagnosis/answer-schema';
import { answerOf } from '#app/tools/call-tool';
import { KeptTables } from '#telemetry/kept-tables';
import { diagnoseFiles, logOf } from './diagnose-files.ts';

const BUDGET_MS = 45_000;

afterEach(() => void vi.restoreAllMocks());

/** Replaces the clock with one that depends only on how often it was read. Returns a function that tells how often. */
function useClock(timeAt: (readings: number) => number): () => number {
  let readings = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => timeAt(readings++));
  return () => readings;
}

const healthy = logOf(60, (second) => `INFO served order ${second}`);
const failing = logOf(60, (second) =>
  second > 40 ? `ERROR payment ${second} refused password=hunter2x` : 'INFO up',
);

describe('an analysis with a time budget', () => {
  it('is partial or complete, whenever its time runs out', async () => {
    // More forms than one batch of rows has, the last of which decides the verdict.
    const marks = (n: number): string => n.toString(3).replace(/./g, (digit) => '+~^'.charAt(Number(digit)));
    const wide = logOf(2_200, (i) => (i < 2_199 ? `INFO step ${marks(i)}` : 'INFO batch done failed=450'));
    const files = { 'a.log': healthy, 'b.log': wide };
    const count = useClock(() => 0);
    const complete = await diagnoseFiles(files, {}, { deadlineMs: BUDGET_MS });
    const total = count();
    const verdicts = new Set<string>();
    for (let inTime = 0; inTime <= total; inTime += Math.ceil(total / 6)) {
      useClock((readings) => (readings <= inTime ? 0 : 10 * BUDGET_MS));
      const { verdict } = await diagnoseFiles(files, {}, { deadlineMs: BUDGET_MS });
      if (verdict !== complete.verdict) expect(verdict).toMatch(/^Partial result/);
      verdicts.add(verdict);
    }
    expect([...verdicts].join('\n')).toMatch(/not read to the end.*before all records were examined/s);
  });

  it('stops reading while there is time to analyze, and reads on in the next call', async () => {
    let nowMs = 0;
    useClock(() => nowMs);
    const files = { 'a.log': failing, 'b.log': healthy };
    const onProgress = () => {
      nowMs = 0.8 * BUDGET_MS;
    };
    const first = await diagnoseFiles(
      files,
      {},
      { deadlineMs: BUDGET_MS, tables: new KeptTables(), onProgress },
    );
    expect(first.verdict).toMatch(/^Partial result.*b\.log was not read to the end/);
    expect(first.page).toMatch(/payment \d+ refused/);
    const second = await diagnoseFiles({}, {}, { ...first.context, deadlineMs: 2 * BUDGET_MS });
    expect(second.verdict).not.toMatch(/^Partial/);
  });

  it('is partial if the baseline was not read to its end', async () => {
    let nowMs = 0;
    useClock(() => nowMs);
    const onProgress = () => {
      nowMs = 0.4 * BUDGET_MS;
    };
    const { verdict } = await diagnoseFiles(
      { 'now/a.log': failing, 'good/a.log': healthy, 'good/b.log': failing },
      { paths: ['now'], baseline_paths: ['good'] },
      { deadlineMs: BUDGET_MS, onProgress },
    );
    expect(verdict).toMatch(/^Partial result.*baseline was not read/);
  });

  it('offers the errors that it has read before it analyzes them', async () => {
    const offer = vi.fn();
    const { analysis_id } = await diagnoseFiles({ 'a.log': failing, 'b.log': healthy }, {}, { offer });
    const { data, text } = answerOf(offer.mock.calls[0][0]);
    expect(analyzeLogsToolOutput.parse(data)).toMatchObject({ analysis_id });
    expect(text).toMatch(/^Partial result: .* 120 records, by their levels 19 errors and 0 warnings\./);
    expect(text).toContain('error: payment 41 refused password=[REDACTED]  a.log:42');
  });
});
