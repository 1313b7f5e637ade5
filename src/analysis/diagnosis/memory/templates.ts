/**
 * Describes a run as memories (notes on past investigations) store it: by the templates of its kinds, and by
 * digests of its nodes. A kind is a group of similar log records, and its template is their text with `<*>`
 * for variable words.
 */

import { hash } from 'node:crypto';
import { distinct } from '#common/collections';
import { constantWords, MAX_SYSTEM_LINES } from '#formats/logs/templates/fingerprint';
import { workloadOf } from '#telemetry/system/names';
import type { Kind } from '#telemetry/table/kinds';
import { COMPLAINT } from '../run/error-score.ts';
import type { KindLog, NodeLog, Run } from '../run/run.ts';

/** Rarer kinds are left out of a comparison of systems. */
const MAX_TEMPLATES = 2_000;
/** A kind that a node first logs after this share of its time is not usual. */
const EARLY_SHARE = 0.25;

/** The template of a kind's deepest error, unless its message is that error. */
export function errorOf({ template, exception, cause = exception }: Kind): string | undefined {
  return cause !== undefined && constantWords(cause).join() !== constantWords(template).join()
    ? cause
    : undefined;
}

/** A kind's error and status: `TimeoutException: <*> code=503`. Empty if it has neither. */
export function detailOf(kind: Kind): string {
  const code = kind.status ?? kind.outcome;
  return [errorOf(kind), code && `code=${code}`].filter(Boolean).join(' ');
}

/** The most frequent first. */
export function allTemplates(run: Run): string[] {
  return byFrequency(run.kinds).slice(0, MAX_TEMPLATES);
}

/** The ordinary lines that are there from the start, by which a system is known. The most frequent first. */
export function usualTemplates(run: Run): string[] {
  const isUsual = ({ errorScore, rows: [first = 0] }: KindLog): boolean => {
    const { period } = run.nodeOf(first);
    const isLate =
      period !== undefined &&
      run.table.timeOf(first) - period.startMs > EARLY_SHARE * (period.endMs - period.startMs);
    return errorScore < COMPLAINT && !isLate;
  };
  return byFrequency(run.kinds.filter(isUsual))
    .slice(0, MAX_TEMPLATES)
    .filter((template) => constantWords(template).length > 0)
    .slice(0, MAX_SYSTEM_LINES);
}

function byFrequency(kinds: readonly KindLog[]): string[] {
  return distinct(kinds.toSorted((a, b) => b.rows.length - a.rows.length).map(({ kind }) => kind.template));
}

/**
 * What a memory knows a node by. A pod gets a new name with each release, so it goes by its workload. Memories are
 * shared, so they hold a digest and not the name.
 */
export function nodeDigest({ name = '' }: NodeLog): string {
  return hash('sha256', workloadOf(name)).slice(0, 12);
}
