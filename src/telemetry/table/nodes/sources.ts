/**
 * Describes each stream of a table by the log that it is in and the label that its records have. The result, a source,
 * is what the naming of nodes works on.
 *
 * A stream is the records of one file that name the same writer. A label is the name that records give their writer, as
 * in a `host` field or a Compose prefix. A node is the process, pod or machine that wrote a log.
 */

import { posix } from 'node:path';
import { readRotation } from '#formats/files/rotation';
import { hostInName } from '#formats/logs/parsers/json/instance';
import { addressInHostName } from '../../system/address.ts';
import { isOpaqueId } from '../../system/names.ts';
import type { Stream, Table } from '../table.ts';
import { type StreamActivity, streamActivities } from './activity.ts';
import { partOf } from './concatenated.ts';
import { ownStatements } from './own-statements.ts';
import type { StatedIdentity } from './statements.ts';

/** A stream that has rows, and what is known about its writer. */
export interface StreamSource extends StreamActivity {
  readonly index: number;
  readonly stream: Stream;
  /** The path of its log, without rotation. The output of `grep` or `tail` counts as a folder of the files in it. */
  readonly path: string;
  /** The position of its log in a concatenated file. */
  readonly part: number | undefined;
  /** The node that its records name. */
  readonly label: string | undefined;
  readonly statements: readonly StatedIdentity[];
}

/** The sources of each node, by its name. */
export type Nodes = Map<string, StreamSource[]>;

/** `2024/04/23/[$LATEST]0f3c…`: a function gets a new log stream with every cold start. */
const LOG_STREAM = /^\d{4}\/\d\d\/\d\d\//;

export function sourcesOf(table: Table): StreamSource[] {
  const activities = streamActivities(table);
  const statements = ownStatements(table);
  const labelOf = labeler(table.streams.filter((_, index) => activities[index]?.rows));
  return table.streams.flatMap((stream, index) => {
    const activity = activities[index];
    if (!activity?.rows) return [];
    const { rows, firstMs, lastMs, isState } = activity;
    const [path, part, label] = [pathOf(stream), partOf(stream), labelOf(stream)];
    return {
      index,
      stream,
      path,
      part,
      label,
      rows,
      firstMs,
      lastMs,
      isState,
      statements: statements.get(index) ?? [],
    };
  });
}

/** Whether a label comes from metadata, which always means the writer. */
export function isDeclared({ stream }: StreamSource): boolean {
  return stream.resource?.isDeclared === true;
}

/** The distinct values of one kind that some sources state as their own. */
export function stated(sources: readonly StreamSource[], kind: StatedIdentity['kind']): string[] {
  const values = new Set<string>();
  for (const { statements } of sources)
    for (const statement of statements) if (statement.kind === kind) values.add(statement.value);
  return [...values];
}

function pathOf({ file, origin }: Stream): string {
  const { name, source = name } = file.log;
  if (origin === undefined) return source;
  const folder = source.slice(0, source.length - posix.extname(source).length);
  return posix.join(folder, readRotation(posix.join('/', origin), () => false).source);
}

/**
 * Returns the label of a stream. `service@host` is shortened to the host if no other service runs there, unless the
 * host's name is generated and only the service tells a reader which of several programs it is.
 */
function labeler(streams: readonly Stream[]): (stream: Stream) => string | undefined {
  const qualified = streams.filter((stream) => hostInName(stream) !== undefined);
  const services = new Set(qualified.map(({ resource }) => resource?.service));
  const hosts = new Map<string | undefined, string>();
  for (const [host = '', all] of Map.groupBy(qualified, hostInName)) {
    const isGenerated = isOpaqueId(host) || addressInHostName(host) !== undefined;
    const isAlone = all.every(({ node }) => node === all[0]?.node);
    if (isAlone && !(isGenerated && services.size > 1)) hosts.set(all[0]?.node, host);
  }
  return ({ node, resource }) => {
    if (node === undefined || LOG_STREAM.test(node)) return resource?.service;
    return hosts.get(node) ?? node;
  };
}
