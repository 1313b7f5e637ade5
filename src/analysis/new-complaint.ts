import type { Diagnosis } from '../diagnosis/diagnose.ts';
import { LASTING_MS } from '../diagnosis/guesses/spells.ts';
import type { Kind } from '../facts/kind.ts';
import { isProblem } from '../logs/is-problem.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { BuiltCase } from './case/build-case.ts';
import { finalOrigins } from './final-origins.ts';
import type { Unexplained } from './finding.ts';
import { iso } from './iso.ts';
import { planTest } from './plan-test.ts';

/** Healthy software warns more readily than it tells of errors. */
const ERRORS = { records: 3, lastingMs: LASTING_MS };
const WARNINGS = { records: 5, lastingMs: 14_000 };
/** What comes more rarely on average is no one trouble. */
const LONGEST_PACE_MS = 10_000;

/**
 * The first kind of warning or error that nobody wrote in the calm at the beginning of the logs, and that a node then
 * repeats for a while, outside of starts and planned stops. It needs no known words.
 */
export function newComplaint(
  scan: LogScan,
  { input, collectors }: BuiltCase,
  { models, asked }: Diagnosis,
): Unexplained | undefined {
  const origins = finalOrigins(scan);
  const isPlanned = planTest(models);
  const calmMs = input.startMs + LASTING_MS;
  const found = [...collectors].flatMap(([node, { kinds }]) =>
    [...kinds].flatMap(([id, kind]) => {
      const [first] = kind.openings;
      const template = scan.miner.resolve(id);
      if (first?.timeMs === undefined || (origins.get(template)?.timeMs ?? 0) < calmMs) return [];
      const { timeMs: startMs, file, line } = first;
      const endMs = kind.rate.startOf(kind.rate.length - 1);
      if (!isRepeated(kind, endMs - startMs) || endMs < asked.fromMs || startMs > asked.toMs) return [];
      if (isPlanned(node, startMs) || isPlanned(node, endMs)) return [];
      const words = input.templateText(template);
      return { node: node.name, start: iso(startMs), count: kind.count, file, line, words };
    }),
  );
  return found.sort((a, b) => a.start.localeCompare(b.start))[0];
}

function isRepeated({ level, count }: Kind, spanMs: number): boolean {
  const { records, lastingMs } = level === 'warn' ? WARNINGS : ERRORS;
  return (
    isProblem(level) && count >= records && spanMs >= lastingMs && spanMs <= (count - 1) * LONGEST_PACE_MS
  );
}
