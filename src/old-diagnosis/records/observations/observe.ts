import type { Catalog } from '../../../catalog/patterns/catalog.ts';
import { sumBy } from '../../../common/counting.ts';
import { findLayout } from '../../../logs/requests/access-logs.ts';
import { isOwnResponse } from '../../../logs/requests/request-reader.ts';
import { isRequest } from '../../../logs/requests/served-request.ts';
import { addressesIn } from '../../../system/address.ts';
import {
  clientIn,
  hostInField,
  hostInMessage,
  hostInPrefix,
  stripIncidentalNames,
  withoutWord,
} from '../../../system/mentions.ts';
import { isOpaqueId, OPAQUE_IDS } from '../../../system/names.ts';
import type { Node } from '../../../system/node.ts';
import { chooseServer, type NodeDirectory } from '../../../system/node-directory.ts';
import type { StreamScan } from '../pass/stream-scan.ts';
import { MAX_SIGNAL_TEXT, type SignalExcerpt } from '../stores/excerpt-log.ts';
import { thinFairly } from '../stores/thinning.ts';
import { byTime, type Observation } from './observation.ts';

/** A node's excerpts and the time of its first record. */
export interface NodeExcerpts {
  observer: Node;
  firstMs: number | undefined;
  excerpts: SignalExcerpt[];
}
/** What is needed to resolve the names in a record. */
export interface ObserveContext {
  directory: NodeDirectory;
  catalog: Catalog;
  /** The node that a text refers to by its kind ("the database"). */
  nodeOfKind: (text: string) => Node | undefined;
  /** The leader that a node follows at a time. */
  upstreamOf: (node: Node, timeMs: number | undefined) => Node | undefined;
  /** Whether any node is a proxy. */
  hasProxy: boolean;
  startMs: number;
  /** The files that are sorted newest first. */
  reversedFiles: ReadonlySet<string>;
  finalId: (templateId: number) => number;
}

/** Turns excerpts into observations, in time order. Hosts that have no log are added to the directory. */
export function observe(context: ObserveContext, nodeExcerpts: readonly NodeExcerpts[]): Observation[] {
  const observations: Observation[] = [];
  for (const { observer, firstMs, excerpts } of nodeExcerpts) {
    for (const excerpt of excerpts) {
      if (excerpt.signal === 'upstream-failed' && isOwnResponse(excerpt.text)) continue;
      const client = clientIn(excerpt.text);
      const named = resolveSubjects(context, excerpt, observer, client);
      if (excerpt.isColocated && !named.some((node) => node !== observer && namesLoggedNode(excerpt, node)))
        continue;
      const caller = client === undefined ? undefined : context.directory.resolve(client, observer);
      // Excerpts have many hidden classes, which makes a spread slow and would slow every detector too.
      observations.push({
        observer,
        signal: excerpt.signal,
        stream: excerpt.stream,
        file: excerpt.file,
        line: excerpt.line,
        text: excerpt.text,
        quoted: excerpt.quoted,
        content: excerpt.content,
        head: excerpt.head,
        attrs: excerpt.attrs,
        wordsEnd: excerpt.wordsEnd,
        level: excerpt.level,
        placedMs: excerpt.placedMs,
        weight: excerpt.weight,
        isThinned: excerpt.isThinned,
        burst: excerpt.burst,
        program: excerpt.program,
        isColocated: excerpt.isColocated,
        pid: excerpt.pid,
        previousPid: excerpt.previousPid,
        previous: excerpt.previous,
        previousEnd: excerpt.previousEnd,
        templateId: context.finalId(excerpt.templateId),
        timeMs: excerpt.placedMs ?? firstMs ?? context.startMs,
        position: context.reversedFiles.has(excerpt.file) ? -excerpt.line : excerpt.line,
        untimed: excerpt.timeMs === undefined,
        tone: context.catalog.signals.get(excerpt.signal)?.tone ?? 'neutral',
        subjects: named.filter((node) => node !== observer),
        named,
        isSteady: false,
        peer:
          excerpt.attrs.peer === undefined
            ? undefined
            : context.directory.resolve(excerpt.attrs.peer, observer),
        caller,
      } satisfies Record<keyof SignalExcerpt, unknown> & Observation);
    }
  }
  return observations.sort(byTime);
}

/** Whether a record has the name of a node with logs. An address is not enough, because its owner is often inferred. */
function namesLoggedNode({ text }: SignalExcerpt, { name, streams }: Node): boolean {
  return streams.length > 0 && text.includes(name);
}

/** A host name with a port (`nats3:4222`), which counts as a node even without a log. */
const HOST_PORT = /^[a-z][\w.-]{1,80}:\d{2,5}$/i;
/** A possible node name: `rabbit@rmq2`, `node-2`. `NO_NODE` excludes plain words, files, versions and hex ids. */
const NODE_NAME = /^(?=.{3,64}$)(?=[^a-z]*[a-z])\w+(?:[@.-]\w+)*$/i;
const NO_NODE =
  /^[a-z]+$|\.(?:go|java|py|rs|c|cc|js|ts|xml|conf|cfg|log|db|sock)$|^v?\d+(?:\.\d+)*[a-z]*$|^(?:true|false|null|none)$|^[0-9a-f-]{6,}$/i;

/**
 * The nodes that a record is about: the peer that its phrase captures, or else all nodes that it mentions, or else the
 * node that it implies by role or kind. The client of a failed request is not among them.
 */
function resolveSubjects(
  context: ObserveContext,
  excerpt: SignalExcerpt,
  observer: Node,
  client: string | undefined,
): Node[] {
  // An access log also has clients, virtual hosts and its own addresses.
  const tried = findLayout(excerpt.text)?.(excerpt.text)?.upstream;
  const server = tried === undefined ? undefined : context.directory.resolve(tried, observer);
  if (server !== undefined) return [server];
  // A line after a complete JSON or access log record is not a continuation. A library printed it in between.
  const { head = '{}' } = excerpt;
  const isSeparate =
    (head.startsWith('{') && (head.endsWith('}') || head.length >= MAX_SIGNAL_TEXT)) ||
    findLayout(head) !== undefined ||
    (isRequest({ text: head }) && clientIn(head) !== undefined);
  const full = isSeparate ? excerpt.text : `${head} ${excerpt.text}`;
  const others = stripIncidentalNames(client === undefined ? full : withoutWord(full, client));
  const text = unescaped(withoutLabel(others, excerpt.stream, observer));
  const { peer } = excerpt.attrs;
  if (peer !== undefined) {
    const port = addressesIn(text).find((mention) => mention.host === peer)?.port;
    const address = port === undefined ? peer : `${peer.includes(':') ? `[${peer}]` : peer}:${port}`;
    const named = context.directory.resolve(address, observer);
    const upstream = named?.streams.length === 0 ? context.directory.upstreamIn(text, observer) : undefined;
    if (upstream?.hosts.size === 0) return [upstream];
    // `a: connected to b`, written by a, is about b.
    if (named && (named !== observer || !text.includes(`${address}: `))) return [named];
    if (
      HOST_PORT.test(peer) ||
      hostInMessage(text) === peer.toLowerCase() ||
      (isAboutPeer(context, excerpt) && NODE_NAME.test(peer) && !NO_NODE.test(peer))
    )
      return [chooseServer(context.directory.addHost(peer), peer.replace(/^[^:]*/, ''), observer)];
    const id = isAboutPeer(context, excerpt) ? numberedName(peer, text) : undefined;
    // With a single log, any id that is not its own belongs to a node without logs.
    if (id !== undefined && context.directory.hasSingleLog) return [context.directory.addHost(id)];
  }
  // If the phrase captured an unknown id, no other id in the line may replace it.
  const isUnknownId = peer !== undefined && isOpaqueId(peer);
  const named = context.directory.mentionedIn(isUnknownId ? text.replace(OPAQUE_IDS, '') : text, observer);
  const callee =
    named.length > 1 && isAboutPeer(context, excerpt) ? calleeIn(context, text, observer) : undefined;
  if (callee !== undefined) return named.filter((node) => node === callee || node === observer);
  if (named.some((node) => node !== observer) || context.catalog.signals.get(excerpt.signal)?.tone !== 'bad')
    return named;
  const implied =
    (LEADER_WORD.test(text) && !NO_LEADER.test(text)
      ? context.upstreamOf(observer, excerpt.timeMs)
      : undefined) ??
    context.nodeOfKind(excerpt.signal === 'out-of-memory' ? text.replace(SOURCE_FILE, '') : text);
  if (implied && implied !== observer) return [...named, implied];
  const called = unloggedHostIn(context, excerpt, text);
  return called === undefined
    ? named
    : [...named, chooseServer(context.directory.addHost(called), '', observer)];
}

/** A source path, such as `/Database/Connection.php:373`. In an out-of-memory error it does not implicate a server. */
const SOURCE_FILE = /(?<![\w./-])\/[\w./-]{1,300}\.(?:php|py|rb|js|go)\b/g;

/** The host that an error is about, when it mentions no known node. */
function unloggedHostIn(context: ObserveContext, excerpt: SignalExcerpt, text: string): string | undefined {
  const isPeerSignal = isAboutPeer(context, excerpt);
  const host = hostInPrefix(text) ?? (isPeerSignal ? hostInField(text) : undefined);
  if (host !== undefined || !(isPeerSignal || excerpt.signal === 'request-timeout')) return host;
  // The host in an HTTP error may be a virtual host of the proxy.
  const mayBeProxy = context.hasProxy && HTTP.test(text);
  return mayBeProxy ? undefined : hostInMessage(text);
}

const HTTP = /http/i;
const SENT_TO = /(?:message|connection|request|call) to (\S{2,120})/i;

/** The recipient among several mentioned nodes: b in `a: message to b failed`. */
function calleeIn({ directory }: ObserveContext, text: string, observer: Node): Node | undefined {
  const [callee, ...more] = directory.mentionedIn(SENT_TO.exec(text)?.[1] ?? '', observer);
  return more.length === 0 && callee !== observer && callee?.streams.length ? callee : undefined;
}

/** `broker 2` for `Fencing broker 2`. Undefined for a bare id, which may belong to a node known by its address. */
function numberedName(peer: string, text: string): string | undefined {
  if (!/^\d{1,5}$/.test(peer)) return undefined;
  return new RegExp(`(?<![a-z])(?:broker|node|server|member|replica|peer|store) ${peer}(?![\\w.:])`, 'i')
    .exec(text)?.[0]
    .toLowerCase();
}

/**
 * Removes the writer's label (`web-1  | ...`, `Jan 15 10:30:45 web-1 ...`), which is not a mention. The service name
 * often accompanies it: `[pod/web-7f9c8d6b5-x2k4q/web] ...`.
 */
function withoutLabel(text: string, stream: string, { service }: Node): string {
  const label = stream.slice(stream.indexOf('\0') + 1);
  if (label === stream) return text;
  const rest = withoutWord(text, label);
  return service === undefined ? rest : withoutWord(rest, service);
}

/**
 * Undoes percent-encoded slashes (RFC 3986, 2.1) and JSON escapes: `endpoint=%2Freplicas%2Fdb1` and `a-\u003edb1`
 * mention db1.
 */
function unescaped(text: string): string {
  return text.replace(/%2f|\\\//gi, '/').replace(/\\u003e/g, '>');
}

const LEADER_WORD = /(?<![a-z])(?:master|primary|leader|wal)(?![a-z])/i;
/** `last-leader= `, `"leader":null`: there is no leader. */
const NO_LEADER = /(?:master|primary|leader)(?:=|":\s?)(?:""|null|nil|none)?(?=[\s,;)}\]]|$)/i;

/**
 * Returns a function for the leader that a node follows at a time: the last one that it logged strictly earlier, or
 * else the first. A lost leader can be logged at the same moment as its successor.
 */
export function upstreamResolver(
  directory: NodeDirectory,
  streamsOf: ReadonlyMap<Node, StreamScan[]>,
): ObserveContext['upstreamOf'] {
  const followed = new Map<Node, { timeMs: number; leader: Node }[]>();
  for (const [node, streams] of streamsOf) {
    const leaders = streams
      .flatMap((stream) => stream.hints.upstreams)
      .flatMap(({ address, timeMs }) => {
        const leader = directory.resolve(address, node);
        return leader && leader !== node ? [{ timeMs, leader }] : [];
      });
    followed.set(
      node,
      leaders.sort((a, b) => a.timeMs - b.timeMs),
    );
  }
  return (node, timeMs) => {
    const leaders = followed.get(node) ?? [];
    return (leaders.findLast((each) => each.timeMs < (timeMs ?? 0)) ?? leaders[0])?.leader;
  };
}

function isAboutPeer(context: ObserveContext, excerpt: SignalExcerpt): boolean {
  return context.catalog.signals.get(excerpt.signal)?.about === 'peer';
}

/**
 * The limit on the observations of an analysis. Resolving names and every later step take time in proportion to it.
 * Only the first and last record of each signal on each node can exceed it.
 */

/** Thins the phrase matches of some nodes to a limit. */
export function limitExcerpts(nodes: readonly NodeExcerpts[], limit: number): NodeExcerpts[] {
  if (sumBy(nodes, ({ excerpts }) => excerpts.length) <= limit) return [...nodes];
  const kept = thinFairly(
    nodes.map(({ excerpts }) => excerpts),
    limit,
  );
  return nodes.map((node, i) => ({ ...node, excerpts: kept[i] ?? [] }));
}
