import { contains, type Interval } from '../../evidence/time.ts';
import { candidateTitle } from '../../explain/explain.ts';
import type { Ranked } from '../../ranking/rank.ts';
import type { ScanVocabulary } from '../../scan/log-scan.ts';
import type { AnalyzeRequest, Evidence, Finding, RunContext } from '../finding.ts';
import { iso } from '../iso.ts';
import { type Pass, scanFiles } from './scan-files.ts';

/** Enough for the calm to compare with, the stop before a start, and the way in which a silence ends. */
const AROUND_MS = 300_000;

/**
 * Reads the time asked for once more, with some minutes on either side: what is within it cannot be judged without them.
 * Undefined where the logs hold nothing there, or the time budget ends meanwhile.
 */
export async function readAround(
  within: Pass,
  request: AnalyzeRequest,
  context: RunContext,
  words: ScanVocabulary,
): Promise<Pass | undefined> {
  const { sinceMs = -Infinity, untilMs = Infinity, aroundMs = AROUND_MS } = request;
  const wider = { ...request, sinceMs: sinceMs - aroundMs, untilMs: untilMs + aroundMs };
  const margins = [
    { fromMs: wider.sinceMs, toMs: sinceMs - 1 },
    { fromMs: untilMs + 1, toMs: wider.untilMs },
  ];
  const hasMore = [...within.indexes.values()].some((index) => index.linesOf(margins) !== undefined);
  if (aroundMs === 0 || !hasMore || within.omissions.length > 0) return undefined;
  const quiet = { ...context, onProgress: () => undefined };
  const around = await scanFiles(within.files, wider, quiet, words, within.indexes);
  return around.omissions.length === 0 ? around : undefined;
}

const MOST_OUTSIDE = 2;

/** Warnings of what lies outside the time asked for: lines that findings quote, and faults that are no findings. */
export function tellOutside(
  requested: Interval,
  outside: readonly Ranked[],
  findings: readonly Finding[],
): string[] {
  const isOutside = ({ time = '' }: Evidence): boolean =>
    time !== '' && !contains(requested, Date.parse(time), 1);
  const ids = findings.filter(({ evidence }) => evidence.some(isOutside)).map(({ id }) => id);
  const quoted = `Evidence for ${ids.join(', ')} extends beyond the requested time: ${AROUND_MS / 60_000} minutes on either side were read for context. Counts cover only the requested time.`;
  const faults = outside
    .slice(0, MOST_OUTSIDE)
    .map(({ lead }) => ({ title: candidateTitle(lead), startMs: lead.candidate.interval.startMs }))
    .map(
      ({ title, startMs }) =>
        `${startMs < requested.startMs ? 'Before' : 'After'} the requested time, from ${iso(startMs)}: ${title}. Widen "since" and "until" to see it.`,
    );
  return ids.length > 0 ? [quoted, ...faults] : faults;
}
