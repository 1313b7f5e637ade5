import { counted } from '../../logs/plural.ts';
import { groupBy } from '../../statistics/collections.ts';
import type { Finding } from '../finding.ts';

/** Findings of one pattern in one place, which are told once; `start` is that of the earliest. */
interface Cause {
  place: string;
  start: string;
  count: number;
}

/**
 * The sentences of a verdict on the root causes beside the first: those of the same time that are at least half as
 * likely, then those before it and after it in the order of time. At most `most` are named, the others counted; who
 * asks what broke first finds the earliest among the named.
 */
export function otherCauses(first: Finding, others: readonly Finding[], most: number): string {
  const beside = causesOf(
    others.filter((other) => isTogether(first, other) && other.confidence >= first.confidence / 2),
  );
  const apart = causesOf(others.filter((other) => !isTogether(first, other)));
  const inTime = apart.toSorted((a, b) => a.start.localeCompare(b.start));
  const before = inTime.filter(({ start }) => start < (first.start ?? ''));
  const after = inTime.slice(before.length);
  const named = [...new Set([...before.slice(0, 1), ...beside, ...apart])].slice(0, most);
  const tell = (when: string, causes: readonly Cause[]): string => {
    const shown = causes.filter((cause) => named.includes(cause)).map((cause) => told(cause, first));
    const more = causes.length - shown.length;
    if (more > 0) shown.push(shown.length > 0 ? `${more} more` : counted(more, 'more cause'));
    return shown.length === 0 ? '' : ` ${when}: ${shown.join('; ')}.`;
  };
  return tell('At the same time', beside) + tell('Before it', before) + tell('After it', after);
}

/** The pattern of a finding and its first few culprits: `node-crash on db2`. */
export function placeOf({ pattern, culprits }: Finding): string {
  return culprits.length > 0 ? `${pattern} on ${culprits.slice(0, 4).join(', ')}` : pattern;
}

function isTogether(a: Finding, b: Finding): boolean {
  const from = (finding: Finding): string => finding.start ?? '';
  const to = (finding: Finding): string =>
    finding.end === null ? '9' : (finding.end ?? finding.start ?? '9');
  return from(a) <= to(b) && from(b) <= to(a);
}

function causesOf(findings: readonly Finding[]): Cause[] {
  return [...groupBy(findings, placeOf)].map(([place, group]) => ({
    place,
    start: group.map(({ start = '' }) => start).sort()[0] ?? '',
    count: group.length,
  }));
}

/** The date is left out where it is that of the first cause. */
function told({ place, start, count }: Cause, first: Finding): string {
  const often = count > 1 ? ` ${count} times` : '';
  if (start === '') return place + often;
  const time = start.slice(0, 10) === first.start?.slice(0, 10) ? start.slice(11, 19) : start;
  return `${place}${often} ${count > 1 ? 'from' : 'at'} ${time}`;
}
