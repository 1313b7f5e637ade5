import { groupBy } from '../statistics/collections.ts';
import type { Change, DigestInput, NodeLog } from './change.ts';
import { changeOf, countOf, type Group, type NodeEpisode } from './groups.ts';
import { isAtLeast } from './record-text.ts';

/** Start-up is this share of a node's log, up to a limit. */
const START_UP_SHARE = 0.1;
const MAX_START_UP_MS = 15_000;
/** The same for a log without times, in records. */
const START_UP_RECORDS = 5;
const EXCERPT = { records: 12, endMs: 1_000 };
/** Within an episode, gaps reach about so many times their mean. */
const UNUSUAL_GAP = 3;
const GAP_TOLERANCE = 1.2;
/** Fewer records have no usual gap. */
const MIN_RECURRING = 4;
const MIN_SIBLINGS = 3;
/** Siblings write at least this share of a node's templates too. */
const MIN_LIKENESS = 0.8;
/** So many times the count of the reference is a surge. */
const SURGE = 3;
const MIN_SURGE_RECORDS = 5;

/**
 * The groups that are new: after start-up, on one node among its siblings, or against the reference. Errors, warnings
 * and lines that speak of a failure are listed even where they are not new, with the reason in `routine`: a log may
 * begin in the middle of an incident.
 */
export function newLines(groups: readonly Group[], input: DigestInput): Change[] {
  const siblings = siblingsOf(groups, input.nodes);
  return groups.flatMap((group) => {
    const change = againstReference(group, judge(group, input, siblings), input);
    const isListed = change.routine === undefined || change.isOutlier || isAtLeast(group.severity, 'suspect');
    // A rule or a banner in ASCII art says nothing.
    return isListed && (group.severity !== 'plain' || /\p{L}{2}/u.test(change.sample.message))
      ? [change]
      : [];
  });
}

/** Compares a group with the earlier time of the logs and with sibling nodes. */
function judge(group: Group, input: DigestInput, siblings: Siblings): Change {
  const { episodes, severity } = group;
  const whole = changeOf('new', group, episodes);
  if (endsExcerpt(episodes[0]) && isAtLeast(severity, 'exception')) return whole;
  const starting = new Set(episodes.filter((episode) => isAtStartUp(episode, input)));
  const running = episodes.filter((episode) => !starting.has(episode) || outlastsStartUp(episode));
  const [first] = running;
  if (first === undefined) {
    const isOdd = whole.nodes.length === 1 && siblings.resemblesSiblings(episodes[0].node);
    return { ...whole, routine: 'start-up', isOutlier: isOdd };
  }
  if (isPartOfEveryRun(group, siblings)) return { ...whole, routine: 'siblings' };
  if (
    starting.has(first) ||
    recursThroughout(
      episodes.filter(({ node }) => node === first.node),
      first,
    )
  )
    return { ...whole, routine: 'throughout' };
  const repeatsStartUp = starting.size > 0;
  const [unplanned, ...later] = running.filter((episode) => !isPlanned(episode, input));
  if (unplanned !== undefined) return { ...changeOf('new', group, [unplanned, ...later]), repeatsStartUp };
  // The steps of a planned operation are news, too: they may be what set an incident off.
  const isRoutine = repeatsStartUp || isAtLeast(severity, 'suspect');
  return {
    ...changeOf('new', group, [first, ...running.slice(1)]),
    routine: isRoutine ? 'planned' : undefined,
    repeatsStartUp,
  };
}

function againstReference(group: Group, change: Change, input: DigestInput): Change {
  const { reference } = input;
  if (reference === undefined) return change;
  const usual = reference.countOf(group.variants);
  const whole = changeOf('new', group, group.episodes);
  const isMaintenance = group.episodes.every((episode) => isPlanned(episode, input));
  if (reference.source === 'earlier' && isMaintenance) return { ...whole, routine: 'planned' };
  if (usual === 0) return reference.source === 'baseline' ? { ...whole, note: 'not in the baseline' } : whole;
  const expected = usual * Math.max(reference.scale, reference.source === 'baseline' ? 1 : 0);
  if (whole.count >= SURGE * expected && whole.count >= expected + MIN_SURGE_RECORDS) {
    const value = { field: 'lines', before: String(Math.ceil(expected)), during: String(whole.count) };
    return { ...(change.routine ? whole : change), change: 'surge', value };
  }
  // A healthy run elects a leader as it starts; a second election is new all the same.
  const isExtra = change.routine === undefined && change.repeatsStartUp && whole.count > expected;
  return isExtra ? change : { ...change, isOutlier: false, routine: reference.source };
}

/** Whether it stands at the end of a log so short that it has no time after start-up. */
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
  return endMs - startMs > UNUSUAL_GAP * (startUpEndMs(node) - (node.startMs ?? 0));
}

/** What begins as a node is stopped for good may go on for as long as it is away. */
function isPlanned({ node, startMs, endMs }: NodeEpisode, { phaseOf }: DigestInput): boolean {
  if (startMs === undefined || endMs === undefined) return false;
  const phase = phaseOf(node.name, startMs);
  return phase === 'shutdown' || (phase === 'maintenance' && phaseOf(node.name, endMs) !== 'running');
}

/** Whether a node's episodes go on to the end of its log, and the gap before `first` is no longer than those that follow. */
function recursThroughout(episodes: readonly NodeEpisode[], first: NodeEpisode): boolean {
  const { node, startMs } = first;
  const at = episodes.indexOf(first);
  const running = episodes.slice(at);
  if (startMs === undefined || countOf(running) < MIN_RECURRING) return false;
  const gaps = running.flatMap(({ startMs = 0, endMs = 0, count }, i) => [
    startMs - (running[i - 1]?.endMs ?? startMs),
    (UNUSUAL_GAP * (endMs - startMs)) / count,
  ]);
  const longestMs = Math.max(...gaps) * GAP_TOLERANCE;
  const lastMs = running.at(-1)?.endMs ?? startMs;
  const beforeMs = startMs - (episodes[at - 1]?.endMs ?? node.startMs ?? startMs);
  return (
    beforeMs <= longestMs && (node.endMs ?? 0) - lastMs <= longestMs && beforeMs < (lastMs - startMs) / 2
  );
}

interface Siblings {
  /** The nodes of a node's cluster, itself included. */
  of(node: NodeLog): readonly NodeLog[];
  /** Whether a node has enough siblings, and they write nearly all of its templates. */
  resemblesSiblings(node: NodeLog): boolean;
}

function siblingsOf(groups: readonly Group[], nodes: readonly NodeLog[]): Siblings {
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
    resemblesSiblings(node) {
      const { all = 0, shared = 0 } = counts.get(node) ?? {};
      return of(node).length >= MIN_SIBLINGS && shared >= all * MIN_LIKENESS;
    },
  };
}

/**
 * Whether most siblings write it, each at a time of its own: a step of every job or process. What they all write at the
 * same moment is an event of the cluster.
 */
function isPartOfEveryRun({ episodes }: Group, siblings: Siblings): boolean {
  const firsts = [...groupBy(episodes, ({ node }) => node).values()].flatMap(([first]) => first ?? []);
  const cluster = siblings.of(episodes[0].node);
  if (firsts.length < MIN_SIBLINGS || firsts.length * 2 <= cluster.length) return false;
  const spread = (times: readonly (number | undefined)[]): number => {
    const known = times.filter((timeMs) => timeMs !== undefined).sort((a, b) => a - b);
    return (known.at(-1) ?? 0) - (known[0] ?? 0);
  };
  const runsApart =
    spread(firsts.map(({ node }) => node.startMs)) > MAX_START_UP_MS ||
    spread(firsts.map(({ node }) => node.endMs)) > MAX_START_UP_MS;
  return runsApart && spread(firsts.map(({ startMs }) => startMs)) > 2 * MAX_START_UP_MS;
}
