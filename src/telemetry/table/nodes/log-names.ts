/**
 * Names the nodes of each log, choosing between the label in the log's records and the name from its path.
 *
 * A node is the process, pod or machine that wrote a log. A label is the name that records give their writer, as in a
 * `host` field or a Compose prefix. A source (`StreamSource`) is the records of one file that name the same writer.
 */

import { memoize, soleItem, tally } from '#common/collections';
import { cleanName } from '#common/safety/clean-text';
import { isOpaqueId, isPod } from '../../system/names.ts';
import { areSuccessive, totalActivity } from './activity.ts';
import { isGeneric } from './file-stems.ts';
import { pathNames } from './path-names.ts';
import { isDeclared, type Nodes, stated } from './sources.ts';
import { isWrapped, type Log, type LogWriter } from './writers.ts';

/** Names that any machine may have before it is configured. */
export const PLACEHOLDER = /^(?:localhost(?:\.localdomain)?|127\.0\.0\.1|::1|\(none\)|unknown)$/i;

/**
 * Groups the sources of all logs by the name of their node.
 * @param emptyFiles these show the layout too: `db1/repmgrd.log` belongs to db1 even if `db2/repmgrd.log` is empty
 */
export function nameLogs(logs: readonly Log[], emptyFiles: readonly string[]): Nodes {
  const byPath = namesByPath(logs, emptyFiles);
  const labels = new LabelIndex(logs);
  const nameOfPart = partNamer(logs);
  const nodes: Nodes = new Map();
  for (const log of logs) {
    const pathName = byPath.get(log.path);
    const fallback =
      log.part === undefined ? pathName : (nameOfPart(log) ?? `${pathName ?? 'log'}(${log.part})`);
    const { rows } = totalActivity(log.writers);
    const nameOf = (writer: LogWriter): string | undefined => {
      // The few lines without a label in a merged log, such as those of Compose itself, belong to no node. Unlabeled
      // lines get the log's own name only if they are more than half of it.
      if (log.writers.length > 1) return writer.label ?? (writer.rows > rows / 2 ? fallback : undefined);
      return labels.isBetter(writer, log.part === undefined ? pathName : undefined) ? writer.label : fallback;
    };
    for (const writer of log.writers) {
      const name = nameOf(writer);
      // The name is the one that answers show, so that a filter accepts it.
      if (name !== undefined)
        for (const source of writer.sources) nodes.getOrInsert(cleanName(name), []).push(source);
    }
  }
  return nodes;
}

function namesByPath(logs: readonly Log[], emptyFiles: readonly string[]): Map<string, string> {
  const byPath = Map.groupBy(logs, ({ path }) => path);
  const written = Array.from(byPath, ([path, parts]) => {
    const only = soleItem(parts.flatMap(({ writers }) => writers));
    return { path, label: only?.label, addresses: stated(only?.sources ?? [], 'address') };
  });
  const empty = emptyFiles
    .filter((path) => !byPath.has(path))
    .map((path) => ({ path, label: undefined, addresses: [] }));
  return pathNames([...written, ...empty]);
}

/** Where each label occurs. */
class LabelIndex {
  readonly #writers = new Map<string, LogWriter[]>();
  /** A log with several nodes has to tell them apart, so its labels identify them. */
  readonly #inMergedLogs = new Set<string>();

  constructor(logs: readonly Log[]) {
    for (const { writers } of logs)
      for (const writer of writers) {
        if (writer.label === undefined) continue;
        this.#writers.getOrInsert(writer.label, []).push(writer);
        if (writers.length > 1) this.#inMergedLogs.add(writer.label);
      }
  }

  /**
   * Whether the label of a log's only writer is a better name than the log's path. A label that several logs have may
   * be just a default name or a shared host.
   */
  isBetter({ label, sources }: LogWriter, pathName: string | undefined): boolean {
    if (label === undefined) return false;
    const isUnique = this.#writers.get(label)?.length === 1;
    const hasMetadata = sources.some(isDeclared);
    const isFromWrapper = isWrapped({ sources });
    if (!isUnique) return (hasMetadata || isFromWrapper || isPod(label)) && this.#isOneInstance(label);
    if (isFromWrapper) return true;
    // A file of state is named after the command that printed it.
    if (pathName === undefined || isGeneric(pathName) || sources.some(({ stream }) => stream.file.log.state))
      return true;
    // The folder of a machine holds the logs of several services.
    if (hasMetadata && label.endsWith(`@${pathName}`)) return true;
    // An export such as `query-results.csv` is named after neither the instance nor its service.
    return (
      hasMetadata &&
      !label.includes(pathName) &&
      !sources.some(({ stream }) => stream.resource?.service === pathName)
    );
  }

  /**
   * Whether all logs with a label are from one instance: the label occurs in a merged log or an OpenTelemetry export,
   * or the logs follow each other in time.
   */
  readonly #isOneInstance = memoize((label: string): boolean => {
    const writers = this.#writers.get(label) ?? [];
    const isExported = writers.some(({ sources }) =>
      sources.some(({ stream }) => stream.resource?.isFromExport),
    );
    return (
      !PLACEHOLDER.test(label) && (this.#inMergedLogs.has(label) || isExported || areSuccessive(writers))
    );
  });
}

/** Returns the name, or else the address, that only one log of the concatenated files states as its own. */
function partNamer(logs: readonly Log[]): (log: Log) => string | undefined {
  const namesOf = ({ writers }: Log): string[] => {
    const sources = writers.flatMap((writer) => writer.sources);
    return [...stated(sources, 'name').filter((name) => !isOpaqueId(name)), ...stated(sources, 'address')];
  };
  const claims = tally(logs.filter(({ part }) => part !== undefined).flatMap(namesOf));
  return (log) => namesOf(log).find((name) => claims.get(name) === 1);
}
