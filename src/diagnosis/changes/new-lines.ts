import { groupBy } from '../../common/collections.ts';
import type { Change, DigestInput, NodeLog } from './change.ts';
import { countRecords, type Group, type NodeEpisode, toChange } from './groups.ts';
import { isAtLeast } from './record-text.ts';

/** Startup is this share of a node's log, up to a limit. */
const START_UP_SHARE = 0.1;
const MAX_START_UP_MS = 15_000;
/** The length of startup in a log without timestamps. */
const START_UP_RECORDS = 5;
const EXCERPT = { records: 12, endMs: 1_000 };
/** Within an episode, the longest gap is about this many mean gaps. */
const MAX_GAP_FACTOR = 3;
const GAP_TOLERANCE = 1.2;
/** Fewer records have no usual gap. */
const MIN_RECURRING = 4;
const MIN_PEERS = 3;
/** The share of a node's templates that its peers must also log. */
const MIN_SHARED_TEMPLATES = 0.8;
/** A surge has at least this many times the reference count. */
const SURGE_FACTOR = 3;
const MIN_SURGE_RECORDS = 5;

/**
 * The groups that are new: after startup, on one node among its peers, or against the reference. Errors, warnings
 * and lines that mention a failure are listed even if they are not new, with the reason in `routine`, because a
 * log may begin in the middle of an incident.
 */
export function newLines(groups: readonly Group[], input: DigestInput): Change[] {
  const peers = findPeers(groups, input.nodes);
  return groups.flatMap((group) => {
    const change = againstReference(group, classify(group, input, peers), input);
    const isListed = change.routine === undefined || change.isOutlier || isAtLeast(group.severity, 'suspect');
    // Skip separator lines and ASCII art.
    return isListed && (group.severity !== 'plain' || /\p{L}{2}/u.test(change.sample.message))
      ? [change]
      : [];
  });
}

/** Compares a group with the earlier part of the logs and with peer nodes. */
function classify(group: Group, input: DigestInput, peers: Peers): Change {
  const { episodes, severity } = group;
  const overall = toChange('new', group, episodes);
  if (endsExcerpt(episodes[0]) && isAtLeast(severity, 'exception')) return overall;
  const starting = new Set(episodes.filter((episode) => isAtStartUp(episode, input)));
  const running = episodes.filter((episode) => !starting.has(episode) || outlastsStartUp(episode));
  const [first] = running;
  if (first === undefined) {
    const isOutlier = overall.nodes.length === 1 && peers.resemblesPeers(episodes[0].node);
    return { ...overall, routine: 'start-up', isOutlier };
  }
  if (isPartOfEveryRun(group, peers)) return { ...overall, routine: 'siblings' };
  if (
    starting.has(first) ||
    recursThroughout(
      episodes.filter(({ node }) => node === first.node),
      first,
    ) ||
    recursInService(episodes, first)
  )
    return { ...overall, routine: 'throughout' };
  const repeatsStartUp = starting.size > 0;
  const [unplanned, ...later] = running.filter((episode) => !isPlanned(episode, input));
  if (unplanned !== undefined) return { ...toChange('new', group, [unplanned, ...later]), repeatsStartUp };
  // The steps of a planned operation are listed too, because they may have triggered an incident.
  const isRoutine = repeatsStartUp || isAtLeast(severity, 'suspect');
  return {
    ...toChange('new', group, [first, ...running.slice(1)]),
    routine: isRoutine ? 'planned' : undefined,
    repeatsStartUp,
  };
}

function againstReference(group: Group, change: Change, input: DigestInput): Change {
  const { reference } = input;
  if (reference === undefined) return change;
  const usual = reference.countOf(group.variants);
  const overall = toChange('new', group, group.episodes);
  const isMaintenance = group.episodes.every((episode) => isPlanned(episode, input));
  if (reference.source === 'earlier' && isMaintenance) return { ...overall, routine: 'planned' };
  if (usual === 0) return reference.source === 'baseline' ? { ...overall, versusBaseline: 'new' } : overall;
  const expected = usual * Math.max(reference.scale, reference.source === 'baseline' ? 1 : 0);
  if (overall.count >= SURGE_FACTOR * expected && overall.count >= expected + MIN_SURGE_RECORDS) {
    const value = { field: 'lines', before: String(Math.ceil(expected)), during: String(overall.count) };
    return { ...(change.routine ? overall : change), change: 'surge', value };
  }
  // A healthy run elects a leader at startup, but a second election is still new.
  const isExtra = change.routine === undefined && change.repeatsStartUp && overall.count > expected;
  return isExtra ? change : { ...change, isOutlier: false, routine: reference.source };
}

/** Whether an episode ends a log that is too short to have a phase after startup. */
function endsExcerpt({ node, endMs }: NodeEpisode): boolean {
  return node.count <= EXCERPT.records && (endMs === undefined || (node.endMs ?? 0) - endMs <= EXCERPT.endMs);
}

function startUpEndMs({ startMs = 0, endMs = 0 }: NodeLog): number {
  return startMs + Math.min(MAX_START_UP_MS, (endMs - startMs) * START_UP_SHARE);
}

function isAtStartUp({ node, startMs, ordinal }: NodeEpisode, { phaseOf }: DigestInput): boolean {
  if (startMs === undefined) return ordinal <= START_UP_RECORDS;
  return startMs <= startUpEndMs(node) || phaseOf(node.name, startMs) === 'start-up';
}

function outlastsStartUp({ node, startMs, endMs = 0, count }: NodeEpisode): boolean {
  if (startMs === undefined) return count >= MIN_RECURRING;
  return endMs - startMs > MAX_GAP_FACTOR * (startUpEndMs(node) - (node.startMs ?? 0));
}

/** An episode that begins with a permanent shutdown may last as long as the node is down. */
function isPlanned({ node, startMs, endMs }: NodeEpisode, { phaseOf }: DigestInput): boolean {
  if (startMs === undefined || endMs === undefined) return false;
  const phase = phaseOf(node.name, startMs);
  return phase === 'shutdown' || (phase === 'maintenance' && phaseOf(node.name, endMs) !== 'running');
}

/**
 * Whether a node's episodes continue to the end of its log, and the gap before `first` is no longer than later
 * ones.
 */
function recursThroughout(episodes: readonly NodeEpisode[], first: NodeEpisode): boolean {
  const { node, startMs } = first;
  const at = episodes.indexOf(first);
  const running = episodes.slice(at);
  if (startMs === undefined || countRecords(running) < MIN_RECURRING) return false;
  const gaps = running.flatMap(({ startMs = 0, endMs = 0, count }, i) => [
    startMs - (running[i - 1]?.endMs ?? startMs),
    (MAX_GAP_FACTOR * (endMs - startMs)) / count,
  ]);
  const longestMs = Math.max(...gaps) * GAP_TOLERANCE;
  const lastMs = running.at(-1)?.endMs ?? startMs;
  const beforeMs = startMs - (episodes[at - 1]?.endMs ?? node.startMs ?? startMs);
  return (
    beforeMs <= longestMs && (node.endMs ?? 0) - lastMs <= longestMs && beforeMs < (lastMs - startMs) / 2
  );
}

/** The instances of a service share its requests, so each may log only a few of its steady errors. */
function recursInService(episodes: readonly NodeEpisode[], first: NodeEpisode): boolean {
  const { cluster, isInstance } = first.node;
  return (
    isInstance === true &&
    recursThroughout(
      episodes.filter(({ node }) => node.cluster === cluster),
      first,
    )
  );
}

interface Peers {
  /** The nodes of a node's cluster, itself included. */
  of(node: NodeLog): readonly NodeLog[];
  /** Whether a node has enough peers, and they log nearly all of its templates. */
  resemblesPeers(node: NodeLog): boolean;
}

function findPeers(groups: readonly Group[], nodes: readonly NodeLog[]): Peers {
  const clusters = groupBy(nodes, ({ cluster }) => cluster);
  const counts = new Map(nodes.map((node) => [node, { all: 0, shared: 0 }]));
  for (const { episodes } of groups) {
    const writers = new Set(episodes.map(({ node }) => node));
    for (const node of writers) {
      const count = counts.get(node) ?? { all: 0, shared: 0 };
      count.all++;
      if (writers.size > 1) count.shared++;
    }
  }
  const of = (node: NodeLog): readonly NodeLog[] => clusters.get(node.cluster) ?? [node];
  return {
    of,
    resemblesPeers(node) {
      const { all = 0, shared = 0 } = counts.get(node) ?? {};
      return of(node).length >= MIN_PEERS && shared >= all * MIN_SHARED_TEMPLATES;
    },
  };
}

/**
 * Whether most peers log a group at different times, as a step of every job or process. What they log
 * simultaneously is a cluster event.
 */
function isPartOfEveryRun({ episodes }: Group, peers: Peers): boolean {
  const cluster = peers.of(episodes[0].node);
  if (episodes.length * 2 <= cluster.length) return false;
  const firsts = [...groupBy(episodes, ({ node }) => node).values()].flatMap(([first]) => first ?? []);
  if (firsts.length < MIN_PEERS || firsts.length * 2 <= cluster.length) return false;
  const spread = (times: readonly (number | undefined)[]): number => {
    const known = times.filter((timeMs) => timeMs !== undefined).sort((a, b) => a - b);
    return (known.at(-1) ?? 0) - (known[0] ?? 0);
  };
  const runsApart =
    spread(firsts.map(({ node }) => node.startMs)) > MAX_START_UP_MS ||
    spread(firsts.map(({ node }) => node.endMs)) > MAX_START_UP_MS;
  return runsApart && spread(firsts.map(({ startMs }) => startMs)) > 2 * MAX_START_UP_MS;
}
