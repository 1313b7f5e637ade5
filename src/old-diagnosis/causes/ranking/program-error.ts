import type { PatternWith } from '../../../catalog/patterns/names.ts';
import { distinct } from '../../../common/collections.ts';
import { percent } from '../../../common/format-numbers.ts';
import type { Measure } from '../../../requests/difference.ts';
import { shareOf } from '../../../requests/split.ts';
import type { Node } from '../../../system/node.ts';
import { inTimeOrder, isComplaint, isError } from '../../changes/change.ts';
import { countRecords } from '../../changes/logged-kinds.ts';
import { quoteBriefly } from '../../changes/record-text.ts';
import { literalWord } from '../../changes/recount.ts';
import { shorten, shortenFrame } from '../../changes/shorten-text.ts';
import { keyLinesOf } from '../../episodes/choose-lines.ts';
import type { Episode } from '../../episodes/episode.ts';
import {
  type Candidate,
  type Claim,
  type EvidenceLine,
  type MessageData,
  WEIGHT,
} from '../detectors/detector.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Ranked } from './ranked.ts';
import { scoreCandidate } from './score.ts';

const TITLE_CHARS = 110;
const FRAME_CHARS = 100;

/** The finding for an episode whose errors no pattern explains. It names no cause, so its confidence is its score. */
export function programError(
  episode: Episode,
  timelines: readonly ClusterTimeline[],
  misreadFiles: ReadonlySet<string>,
): Ranked | undefined {
  const { first, suspect, changes, background, isOngoing, harm } = episode;
  const nodes = new Map(timelines.flatMap((timeline) => timeline.nodes.map((node) => [node.name, node])));
  // A service may have spans and no log.
  const [blamed] = episode.circumstances.suspects;
  for (const name of [...episode.nodes, ...(blamed ? [blamed.component] : [])])
    if (!nodes.has(name))
      nodes.set(name, { name, cluster: name, streams: [], hosts: new Set(), ports: new Set() });
  const nodesOf = (names: readonly string[]): Node[] => names.flatMap((name) => nodes.get(name) ?? []);
  const [writer] = nodesOf(first.nodes);
  const timeline =
    timelines.find((one) => writer && one.nodes.includes(writer)) ??
    (first.requests || first.metric ? timelines[0] : undefined);
  if (
    !writer ||
    !timeline ||
    !(isComplaint(first) || first.event === 'exited' || (blamed && harm !== 'low')) ||
    misreadFiles.has(first.sample.file)
  )
    return undefined;
  const evidence = distinct(keyLinesOf(episode), suspect ? [suspect] : []).map(
    ({ sample: { quote, line, message }, nodes: names, event }, i, all): EvidenceLine => ({
      ...quote,
      ...(event && { note: 'last-line' }),
      node: nodesOf(names)[0] ?? writer,
      weight: WEIGHT.cause + 2 * (all.length - i),
      head: quote.line === line ? undefined : message,
    }),
  );
  const [culprit = writer] = nodesOf(blamed ? [blamed.component] : []);
  const isElsewhere = blamed !== undefined && blamed.service !== first.service;
  const data = {
    error: `${isElsewhere ? `${writer.name} ` : ''}${quoteBriefly(first.sample, TITLE_CHARS)}`,
    writer: culprit,
    writers: nodesOf(first.nodes),
    count: first.count,
    total: first.whole?.count,
    isNew: literalWord(first) === 'new',
    frame: first.sample.trace?.frame && shortenFrame(first.sample.trace.frame, FRAME_CHARS),
    silent: nodesOf(suspect?.nodes ?? []),
  };
  const { startMs = timeline.startMs } = suspect && inTimeOrder(suspect, first) < 0 ? suspect : first;
  const candidate: Candidate = {
    ...(requestClaim(episode, data) ?? {
      pattern: 'program-error',
      message: { id: background === 'steady' ? 'steady' : 'unexplained', data },
      features: { fatal: first.severity === 'fatal' },
    }),
    culprits: suspect ? data.silent : [culprit],
    affected: nodesOf(episode.nodes),
    interval: { startMs, endMs: isOngoing ? undefined : (episode.endMs ?? startMs) },
    evidence,
    support: first.requests ? first.count : Math.max(first.count, countRecords(changes.filter(isError))),
    caveats: { endUnconfirmed: !first.requests?.fault },
  };
  const lead = { ...scoreCandidate(candidate, { id: 'unexplained' }, timeline), alternatives: [] };
  const unknown = { cause: undefined, background: undefined, impact: undefined, features: undefined };
  return {
    lead,
    group: { kind: 'single', members: [lead] },
    confidence: lead.score,
    severity: isError(first) && !first.requests ? 'medium' : harm,
    ...unknown,
  };
}

/** The pattern that names each measure of the table. Any other is a `program-error`. */
const PATTERNS: Readonly<Partial<Record<Measure, PatternWith<'requests'>>>> = {
  time: 'latency-spike',
  transit: 'latency-spike',
  calls: 'latency-spike',
  saturation: 'latency-spike',
  pool: 'connection-exhaustion',
  queue: 'message-delay',
};

/** The claim for an episode of requests or metrics: a faulty release if they share a new version, else by its first row. */
function requestClaim(
  { first, startMs = 0, circumstances }: Episode,
  common: MessageData,
): Claim | undefined {
  const { requests, requestLines, metric, selectors = [] } = first;
  if (!requests && circumstances.suspects.length === 0) return undefined;
  const { during, usual } = (requests ?? requestLines)?.fault ?? {};
  const release = circumstances.deployments.find(
    ({ value, startMs: atMs = 0 }) =>
      atMs <= startMs &&
      selectors.some(({ role, values }) => role === 'version' && values.includes(value?.during ?? '')),
  );
  const data = {
    ...common,
    count: metric ? undefined : first.count,
    metric: metric !== undefined,
    among: during?.all,
    usual: usual && percent(shareOf(usual)),
    callee: requests?.callee && shorten(requests.callee, FRAME_CHARS),
    version: release?.value && shorten(release.value.during, FRAME_CHARS),
  };
  const reasons = circumstances.suspects[0]?.reasons ?? [];
  const { measure = requests?.problem === 'slow' ? 'time' : 'errors', scope } =
    reasons.find((row) => row.scope !== 'circumstance') ?? reasons[0] ?? {};
  const named = measure === 'calls' && scope === 'inclusive' ? 'retry-storm' : PATTERNS[measure];
  return {
    pattern: release ? 'faulty-release' : (named ?? 'program-error'),
    message: { id: 'requests', data },
    features: {},
  };
}
