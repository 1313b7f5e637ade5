import { type Exchange, type Observation, placeOf, placesOf } from '../../diagnosis/case.ts';
import { excerptOf } from '../../facts/excerpt.ts';
import type { FactCollector } from '../../facts/fact-collector.ts';
import type { Kind } from '../../facts/kind.ts';
import { lapsesIn, type TimedExcerpt } from '../../facts/lapses-in.ts';
import { isProblem } from '../../logs/is-problem.ts';
import type { Node, NodeDirectory } from '../../nodes/node-directory.ts';

/** Fewer records are no routine. */
const AT_LEAST = 8;
/** A kind whose first records name nobody is not read on. */
const PROBED = 12;
/** Records that are read in all. */
const MAX_RECORDS = 20_000;
/** A kind that names more is of a crowd of callers, who come and go. */
const MAX_SUBJECTS = 24;

/**
 * The routine of each node with each other: its records of one kind that name the other and tell of no trouble. Only of kinds
 * whose records were all kept, which those of long logs are not; the rarest first, up to a limit.
 */
export function exchangesOf(
  collectors: ReadonlyMap<Node, FactCollector>,
  directory: NodeDirectory,
  observations: readonly Observation[],
): Exchange[] {
  const troubled = placesOf(observations.filter(({ tone }) => tone === 'bad'));
  const routines = [...collectors]
    .flatMap(([observer, { kinds }]) =>
      [...kinds].map(([templateId, kind]) => ({ observer, templateId, kind })),
    )
    .filter(({ observer, kind }) => isRoutine(kind) && namesOthers(directory, observer, kind))
    .sort((a, b) => a.kind.count - b.kind.count);
  const exchanges: Exchange[] = [];
  let left = MAX_RECORDS;
  for (const { observer, templateId, kind } of routines) {
    left -= kind.count;
    if (left < 0) break;
    const calm = timedRecordsOf(kind).filter((record) => !troubled.has(placeOf(record)));
    for (const [subject, records] of bySubject(directory, observer, calm))
      if (records.length >= AT_LEAST)
        exchanges.push({ observer, subject, templateId, records, lapses: lapsesIn(records) });
  }
  return exchanges;
}

function isRoutine({ count, kept, level }: Kind): boolean {
  return count >= AT_LEAST && kept.length === count && !isProblem(level);
}

function namesOthers(directory: NodeDirectory, observer: Node, { kept }: Kind): boolean {
  return kept
    .slice(0, PROBED)
    .some(({ file, event }) =>
      directory.mentionedIn(excerptOf(file, event).text, observer).some((node) => node !== observer),
    );
}

function timedRecordsOf({ kept }: Kind): TimedExcerpt[] {
  return kept
    .flatMap(({ file, event }) =>
      event.timeMs === undefined ? [] : { ...excerptOf(file, event), timeMs: event.timeMs },
    )
    .sort((a, b) => a.timeMs - b.timeMs);
}

function bySubject(
  directory: NodeDirectory,
  observer: Node,
  records: readonly TimedExcerpt[],
): Map<Node, TimedExcerpt[]> {
  const found = new Map<Node, TimedExcerpt[]>();
  for (const record of records) {
    for (const subject of directory.mentionedIn(record.text, observer)) {
      const own = found.get(subject);
      if (own !== undefined) own.push(record);
      else if (subject !== observer) found.set(subject, [record]);
    }
    if (found.size > MAX_SUBJECTS) return new Map();
  }
  return found;
}
