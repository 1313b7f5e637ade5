import type { Signal } from '../catalog/patterns/names.ts';
import { groupBy } from '../common/collections.ts';
import { sumBy } from '../common/counting.ts';
import type { Resource } from '../logs/event.ts';
import { isAddress } from './address.ts';
import { type IdentityHints, SESSIONS } from './identity-hints.ts';
import { isPod } from './names.ts';
import type { KnownServer } from './products.ts';

/** A log stream: a file with its rotated parts, or one node's records in a shared file. */
export interface Stream {
  /** Opaque key. */
  key: string;
  /** The file's name relative to the root, without rotation suffix. */
  source: string;
  /** The node label in its records, if any. */
  rawNode: string | undefined;
  /** The services and machines that its records name. */
  resources?: readonly Resource[];
  records: number;

  /** The times of its first and last record, if known. */
  stats?: { activity: { firstMs: number | undefined; lastMs: number | undefined } };
}

/** A stream with its identity hints. */
export interface HintedStream extends Stream {
  hints: IdentityHints;
  /** The known server whose program tag its records have, in a machine's system log. */
  server?: KnownServer | undefined;
  /** The name of its log, if that names both the machine and the server (`db1-etcd`). */
  calledAs?: string;
  /** The key of the stream that it was split from, if it is an additional server in that log. */
  parentKey?: string | undefined;
  /** The signals that it logged. */
  signals: ReadonlySet<Signal>;
}

/** Whether a stream's label comes from metadata, so that it names the writer however rare it is. */
export function isDeclared({ resources }: Stream): boolean {
  return resources?.[0]?.isDeclared === true;
}

/** Where every record names a numbered replica, as those of Compose do, one record is enough: it may be all that a failed start leaves. */
const REPLICA = /[a-z][-_]\d{1,3}$/;

/** Groups the streams of each file into nodes. A file is one node unless several labels are frequent in it. */
export function groupStreams(
  streams: readonly HintedStream[],
): { lead: HintedStream; members: HintedStream[] }[] {
  const bySource = groupBy(streams, ({ source }) => source);
  const groups: { lead: HintedStream; members: HintedStream[] }[] = [];
  const stems = new Set([...bySource.keys()].map(fileStem));
  const paths = new Set([...bySource.keys()].flatMap(pathNames));
  const established = establishedNames([...bySource.values()]);
  for (const [source, all] of bySource) {
    const list = all.some(isDeclared)
      ? all
      : labelsNamePeers(all, fileStem(source), stems)
        ? all.map((stream) => ({ ...stream, rawNode: undefined }))
        : dropCalleeLabels(all, source, paths);
    const threshold = list.every(({ rawNode = '' }) => REPLICA.test(rawNode)) ? 1 : minNodeRecords(list);
    const isLabeled = isFullyLabeled(list);
    const named = list.filter(
      (stream) =>
        stream.rawNode !== undefined &&
        (stream.records >= threshold || isDeclared(stream) || (isLabeled && established.has(stream.rawNode))),
    );
    const lead = named[0] ?? list[0];
    if (!lead) continue;
    if (named.length <= 1 || areSuccessiveIds(list, named)) {
      groups.push({ lead, members: list });
      continue;
    }
    const nameless = list.find(({ rawNode }) => rawNode === undefined);
    const frequent = new Set(named);
    const rare = list.filter((stream) => stream !== nameless && !frequent.has(stream));
    for (const stream of nameless === undefined ? named : [nameless, ...named])
      groups.push({
        lead: stream,
        members: stream === (nameless ?? lead) ? [stream, ...rare] : [stream],
      });
  }
  return groups;
}

function isFullyLabeled(list: readonly HintedStream[]): boolean {
  return list.every(({ rawNode }) => rawNode !== undefined);
}

/** The labels that are nodes in a fully labeled multi-node file. In another such file one record is then enough. */
function establishedNames(files: readonly HintedStream[][]): Set<string> {
  return new Set(
    files.filter(isFullyLabeled).flatMap((list) => {
      const threshold = minNodeRecords(list);
      const names = list.flatMap(({ rawNode = '', records }) => (records >= threshold ? rawNode : []));
      return names.length > 1 ? names : [];
    }),
  );
}

const MEMBER_ID = /^[0-9a-f]{8,16}$/;

/** Whether a file has unlabeled records and member ids that follow each other in time: one member that was re-added. */
function areSuccessiveIds(list: readonly HintedStream[], named: readonly HintedStream[]): boolean {
  const spans = named
    .map(({ stats }) => ({ fromMs: stats?.activity.firstMs ?? 0, toMs: stats?.activity.lastMs ?? 0 }))
    .sort((a, b) => a.fromMs - b.fromMs);
  return (
    list.some(({ rawNode }) => rawNode === undefined) &&
    named.every(({ rawNode }) => MEMBER_ID.test(rawNode ?? '')) &&
    spans.slice(1).every(({ fromMs }, i) => fromMs > (spans[i]?.toMs ?? fromMs))
  );
}

/**
 * Whether the labels in a partly labeled file all name other files. They then give the peer (`machine=press-2`), not
 * the writer.
 */
function labelsNamePeers(list: readonly HintedStream[], own: string, stems: ReadonlySet<string>): boolean {
  const names = list.flatMap(({ rawNode }) => rawNode?.toLowerCase() ?? []);
  return (
    names.length > 0 && names.length < list.length && names.every((name) => name !== own && stems.has(name))
  );
}

/** A stream with this share of a file's records is its main writer. */
const DOMINANT_SHARE = 0.9;

/**
 * In a file with a main writer, removes the rare labels that name another log. They give the callee
 * (`"host":"rabbitmq"`).
 */
function dropCalleeLabels(list: HintedStream[], source: string, paths: ReadonlySet<string>): HintedStream[] {
  const total = sumBy(list, ({ records }) => records);
  const main = list.find(({ records }) => records >= total * DOMINANT_SHARE);
  const namesOtherLog = (name = ''): boolean => paths.has(name) && !pathNames(source).includes(name);
  if (main === undefined || namesOtherLog(main.rawNode?.toLowerCase())) return list;
  return list.map((stream) =>
    stream !== main && namesOtherLog(stream.rawNode?.toLowerCase())
      ? { ...stream, rawNode: undefined }
      : stream,
  );
}

/** `mq-1/broker.log` → `mq-1`, `broker`. */
function pathNames(source: string): string[] {
  return [...source.toLowerCase().split('/').slice(-2, -1), fileStem(source)];
}

/** `logs/press-2.log` → `press-2`. */
function fileStem(source: string): string {
  const name = source.slice(source.lastIndexOf('/') + 1).toLowerCase();
  return name.replace(/\.\w+$/, '');
}

/**
 * The number of records that a label needs to be a node: two in a fully labeled (merged) log, more in others. It is
 * highest in a mostly unlabeled log, where labels usually name peers, unless several have a substantial share.
 */
function minNodeRecords(list: readonly HintedStream[]): number {
  const total = sumBy(list, (stream) => stream.records);
  const unnamed = list.find((stream) => stream.rawNode === undefined)?.records ?? 0;
  const substantial = total * 0.05;
  const writers = list.filter(({ rawNode, records }) => rawNode !== undefined && records >= substantial);
  if (unnamed > total / 2 && writers.length < 2) return Math.max(2, substantial);
  return unnamed > total * 0.01 ? Math.max(2, total * 0.002) : 2;
}

const MIN_SHARE = 0.4;
/** This many addresses under one key are a registry of other nodes. One then needs a larger share to be its own. */
const REGISTRY_ADDRESSES = 3;
const MIN_REGISTRY_SHARE = 0.8;

/**
 * The names that a node logs for itself: the frequent values of each key, and all its session ids. If a value extends
 * the node's name (`orders-10` for `orders`), the other values of that key belong to peers.
 */
export function ownNames(streams: readonly HintedStream[], nodeName: string): Set<string> {
  const names = new Set<string>();
  for (const stream of streams) {
    if (stream.rawNode !== undefined) names.add(stream.rawNode.toLowerCase());
    for (const [key, values] of stream.hints.self) {
      const extended = [...values.keys()].filter((value) => extendsName(value, nodeName.toLowerCase()));
      if (extended.length > 0) {
        for (const value of extended) names.add(value);
        continue;
      }
      const total = [...values.values()].reduce((sum, n) => sum + n, 0);
      const minShare =
        [...values.keys()].filter(isAddress).length >= REGISTRY_ADDRESSES ? MIN_REGISTRY_SHARE : MIN_SHARE;
      for (const [value, n] of values) if (key === SESSIONS || n / total >= minShare) names.add(value);
    }
  }
  return names;
}

/** Whether a value is a node's name followed by a number, an id or a domain. */
function extendsName(value: string, name: string): boolean {
  return value.length > name.length && value.startsWith(name) && /^[-_.@:]/.test(value.slice(name.length));
}

/** Names that any machine may have before it is configured. */
const PLACEHOLDER = /^(?:localhost(?:\.localdomain)?|127\.0\.0\.1|::1|\(none\)|unknown)$/i;

/**
 * The log streams that are one node with a stream of the same name in another file, grouped by that name.
 *
 * A file with several nodes has to tell them apart, so a name that occurs in several such files identifies a node. The name in
 * a single-node file may be a default (`vm`, `myid:1`) and does not, unless it is a pod's or from metadata: such a file joins
 * the pod's streams in multi-node files, or else files of its series (`08_44.csv`, `08_45.csv`) that cover other times.
 * A log file also joins the OTLP file that has copies of its records.
 * @param streams one for each node of a file
 */
export function sharedNames<T extends Stream>(streams: readonly T[]): Map<string, T[]> {
  const bySource = groupBy(streams, ({ source }) => source);
  const isInMultiNodeFile = ({ source }: T): boolean => (bySource.get(source)?.length ?? 0) > 1;
  const shared = new Map<string, T[]>();
  for (const [name, all] of groupBy(streams, ({ rawNode = '' }) => rawNode)) {
    if (name === '' || PLACEHOLDER.test(name)) continue;
    const inMultiNodeFiles = all.filter(isInMultiNodeFile);
    const isOnePod = (isPod(name) || all.every(isDeclared)) && (inMultiNodeFiles.length > 0 || isSeries(all));
    const isExported = all.some(({ resources }) => resources?.[0]?.isFromExport);
    const same = isOnePod || isExported ? all : inMultiNodeFiles;
    if (same.length > 1) shared.set(name, same);
  }
  return shared;
}

/** The streams that start only after another of them has ended. */
export function continuations<T extends Stream>(streams: readonly T[]): T[] {
  const firstEndMs = Math.min(...streams.map(({ stats }) => stats?.activity.lastMs ?? Infinity));
  const firstMs = Math.min(...streams.map(({ stats }) => stats?.activity.firstMs ?? Infinity));
  return streams.filter(({ stats }) => {
    const startMs = stats?.activity.firstMs ?? -Infinity;
    return startMs >= firstEndMs && startMs > firstMs;
  });
}

/** Whether the files' names differ only in their numbers, and the first file ends before the others start. */
function isSeries(streams: readonly Stream[]): boolean {
  const patterns = new Set(streams.map(({ source }) => source.replace(/\d+/g, '0')));
  return patterns.size === 1 && continuations(streams).length === streams.length - 1;
}
