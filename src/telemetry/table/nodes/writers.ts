/**
 * Decides which labels in a log name its writers. A field such as `host` or `node` may also name a peer.
 *
 * A label is the name that records give their writer, as in a `host` field or a Compose prefix. A node is the process,
 * pod or machine that wrote a log. A source (`StreamSource`) is the records of one file that name the same writer.
 */

import { isOpaqueId } from '../../system/names.ts';
import { type Activity, areSuccessive, totalActivity } from './activity.ts';
import { stemOf } from './file-stems.ts';
import { isDeclared, type StreamSource } from './sources.ts';

/** The records of one log that one node wrote. */
export interface LogWriter extends Activity {
  readonly label: string | undefined;
  readonly sources: readonly StreamSource[];
}

/** A file with its rotated parts, or one of the logs in a concatenated file. */
export interface Log {
  readonly path: string;
  readonly part: number | undefined;
  /** A writer without a label has the records that name no other writer. */
  readonly writers: readonly LogWriter[];
}

/** A label with this share of a log's records is its main writer. */
const MAIN_SHARE = 0.9;
/** A log is merged from several if at most this share of its records has no label. */
const MAX_UNLABELED_SHARE = 0.01;
/**
 * The share of a log's records that a label needs to count as a writer: where most records have a label, and where most
 * have none. A label normally also needs two records, since a single one may be a stray field.
 */
const MIN_SHARE = 0.002;
const MIN_SHARE_AMONG_UNLABELED = 0.05;
/** A name such as `web-1` or `db_2`. */
const REPLICA = /[a-z][-_]\d{1,3}$/;

export function logsOf(sources: readonly StreamSource[]): Log[] {
  const logs = [...Map.groupBy(sources, ({ path, part }) => `${part} ${path}`).values()];
  const stems = new Set(logs.map(([first]) => stemOf(first?.path ?? '').toLowerCase()));
  return logs.map((logStreams) => {
    const { path = '', part } = logStreams[0] ?? {};
    const stem = stemOf(path).toLowerCase();
    const hasOtherLog = (label: string): boolean =>
      label.toLowerCase() !== stem && stems.has(label.toLowerCase());
    return { path, part, writers: writersOf(logStreams, hasOtherLog) };
  });
}

function writersOf(sources: readonly StreamSource[], hasOtherLog: (label: string) => boolean): LogWriter[] {
  const all = Array.from(
    Map.groupBy(sources, ({ label }) => label),
    ([label, labelStreams]) => writer(label, labelStreams),
  );
  if (all.length === 1) return all;
  const named = namedWriters(all, hasOtherLog);
  // A member that is removed and added again gets a new id.
  const isOneMember =
    named.length < all.length && named.every(({ label = '' }) => isOpaqueId(label)) && areSuccessive(named);
  // A wrapper's label on less than half of the records does not name the whole log.
  const isGuest = named.some((one) => isWrapped(one) && one.rows < totalActivity(all).rows / 2);
  if ((named.length <= 1 && !isGuest) || isOneMember) return [writer(named[0]?.label, sources)];
  const isNamed = new Set(named);
  const rest = all.flatMap((candidate) => (isNamed.has(candidate) ? [] : candidate.sources));
  return rest.length === 0 ? named : [...named, writer(undefined, rest)];
}

function namedWriters(all: readonly LogWriter[], hasOtherLog: (label: string) => boolean): LogWriter[] {
  const total = totalActivity(all).rows;
  const unlabeled = all.find(({ label }) => label === undefined)?.rows ?? 0;
  const hasMainWriter = all.some(({ rows }) => rows >= total * MAIN_SHARE);
  const isMerged = unlabeled <= total * MAX_UNLABELED_SHARE;
  const minRows = isMerged
    ? 2
    : Math.max(2, total * (unlabeled > total / 2 ? MIN_SHARE_AMONG_UNLABELED : MIN_SHARE));
  return all.filter(({ label, rows, sources }) => {
    if (label === undefined) return false;
    if (sources.some(isDeclared) || rows >= total / 2 || (isMerged && !hasMainWriter)) return true;
    // Among mostly unlabeled lines, the first column of a printed table looks like a wrapper's label.
    if (isWrapped({ sources }) && (unlabeled <= total / 2 || REPLICA.test(label))) return true;
    // `"host":"db"` in the log of a client, with `db.log` beside it.
    if (hasOtherLog(label)) return false;
    // One line may be all that the failed start of a replica leaves.
    return rows >= minRows || (isMerged && REPLICA.test(label));
  });
}

/** Whether a wrapper, such as Compose or `kubectl logs --prefix`, put the label before the lines. */
export function isWrapped({ sources }: Pick<LogWriter, 'sources'>): boolean {
  return sources.some(({ stream }) => stream.isWrapped);
}

function writer(label: string | undefined, sources: readonly StreamSource[]): LogWriter {
  return { label, sources, ...totalActivity(sources) };
}
