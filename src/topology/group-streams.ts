import { groupBy } from '../statistics/collections.ts';
import type { Stream } from './display-names.ts';
import type { IdentityHints } from './identity-hints.ts';
import type { KnownServer } from './known-servers.ts';

/** A stream with what its lines said of names. */
export interface HintedStream extends Stream {
  hints: IdentityHints;
  /** The server whose tag its records bear, beside those of the machine's own programs. */
  server?: KnownServer | undefined;
  /** The name of its log, where that tells both its machine and its server. */
  calledAs?: string;
  /** The key of the stream in whose log it writes, where it is a further server there. */
  carvedFrom?: string | undefined;
  /** The signals that it states. */
  rates?: ReadonlyMap<string, unknown>;
}

/** Streams of one file are one node when at most one name stands out among them. */
export function groupStreams(
  streams: readonly HintedStream[],
): { lead: HintedStream; members: HintedStream[] }[] {
  const spokenFor = streams.filter(({ isSpokenFor }) => isSpokenFor === true);
  const bySource = groupBy(
    streams.filter(({ isSpokenFor }) => isSpokenFor !== true),
    ({ source }) => source,
  );
  const groups: { lead: HintedStream; members: HintedStream[] }[] = [];
  const stems = new Set([...bySource.keys()].map(stemOf));
  const paths = new Set([...bySource.keys()].flatMap(namesIn));
  const established = establishedNames([...bySource.values()]);
  for (const [source, all] of bySource) {
    const list = isOfOthers(all, stemOf(source), stems)
      ? all.map((stream) => ({ ...stream, rawNode: undefined }))
      : withoutCalled(all, source, paths);
    const atLeast = fewestRecords(list);
    const isLabelled = isFullyLabelled(list);
    const named = list.filter(
      ({ rawNode, records }) =>
        rawNode !== undefined && (records >= atLeast || (isLabelled && established.has(rawNode))),
    );
    const lead = named[0] ?? list[0];
    if (!lead) continue;
    if (named.length <= 1 || areReborn(list, named)) {
      groups.push({ lead, members: list });
      continue;
    }
    const nameless = list.find(({ rawNode }) => rawNode === undefined);
    const rare = list.filter((stream) => stream !== nameless && !named.includes(stream));
    for (const stream of nameless === undefined ? named : [nameless, ...named])
      groups.push({
        lead: stream,
        members: stream === (nameless ?? lead) ? [stream, ...rare] : [stream],
      });
  }
  return [...groups, ...spokenFor.map((lead) => ({ lead, members: [lead] }))];
}

function isFullyLabelled(list: readonly HintedStream[]): boolean {
  return list.every(({ rawNode }) => rawNode !== undefined);
}

/** Names that are nodes in a multi-node file whose records all have a name; in another such file one record is enough. */
function establishedNames(files: readonly HintedStream[][]): Set<string> {
  return new Set(
    files.filter(isFullyLabelled).flatMap((list) => {
      const atLeast = fewestRecords(list);
      const names = list.flatMap(({ rawNode = '', records }) => (records >= atLeast ? rawNode : []));
      return names.length > 1 ? names : [];
    }),
  );
}

const MEMBER_ID = /^[0-9a-f]{8,16}$/;

/** Whether the names in a log are member ids that follow each other beside records without one: a member that was added anew. */
function areReborn(list: readonly HintedStream[], named: readonly HintedStream[]): boolean {
  const spans = named
    .map(({ facts }) => ({ fromMs: facts?.activity.firstMs ?? 0, toMs: facts?.activity.lastMs ?? 0 }))
    .sort((a, b) => a.fromMs - b.fromMs);
  return (
    list.some(({ rawNode }) => rawNode === undefined) &&
    named.every(({ rawNode }) => MEMBER_ID.test(rawNode ?? '')) &&
    spans.slice(1).every(({ fromMs }, i) => fromMs > (spans[i]?.toMs ?? fromMs))
  );
}

/**
 * Whether the names in a file's records are those whose own logs stand beside it, and some records bear none: they tell
 * with whom the stream had to do (`machine=press-2`), not who speaks.
 */
function isOfOthers(list: readonly HintedStream[], own: string, stems: ReadonlySet<string>): boolean {
  const names = list.flatMap(({ rawNode }) => rawNode?.toLowerCase() ?? []);
  return (
    names.length > 0 && names.length < list.length && names.every((name) => name !== own && stems.has(name))
  );
}

/** Beside a stream that writes so much of a log, others are rare. */
const NEARLY_ALL = 0.9;

/**
 * Takes the name from rare records that bear that of another log, where one stream writes nearly all of theirs: it is whom
 * that one calls (`"host":"rabbitmq"`).
 */
function withoutCalled(list: HintedStream[], source: string, paths: ReadonlySet<string>): HintedStream[] {
  const total = list.reduce((sum, { records }) => sum + records, 0);
  const main = list.find(({ records }) => records >= total * NEARLY_ALL);
  const isOthers = (name = ''): boolean => paths.has(name) && !namesIn(source).includes(name);
  if (main === undefined || isOthers(main.rawNode?.toLowerCase())) return list;
  return list.map((stream) =>
    stream !== main && isOthers(stream.rawNode?.toLowerCase()) ? { ...stream, rawNode: undefined } : stream,
  );
}

/** `mq-1/broker.log` → `mq-1`, `broker`. */
function namesIn(source: string): string[] {
  return [...source.toLowerCase().split('/').slice(-2, -1), stemOf(source)];
}

/** `logs/press-2.log` → `press-2`. */
function stemOf(source: string): string {
  const name = source.slice(source.lastIndexOf('/') + 1).toLowerCase();
  return name.replace(/\.\w+$/, '');
}

/**
 * Where some records bear no name, a rare one is no stream's; where all are labelled (a merged log), it is. Where most
 * bear none, names are mostly those that the stream speaks of, unless several write much of the log.
 */
function fewestRecords(list: readonly HintedStream[]): number {
  const total = list.reduce((sum, stream) => sum + stream.records, 0);
  const unnamed = list.find((stream) => stream.rawNode === undefined)?.records ?? 0;
  const much = total * 0.05;
  const writers = list.filter(({ rawNode, records }) => rawNode !== undefined && records >= much);
  if (unnamed > total / 2 && writers.length < 2) return Math.max(2, much);
  return unnamed > total * 0.01 ? Math.max(2, total * 0.002) : 2;
}
