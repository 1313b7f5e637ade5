/**
 * Finds which node led when, from what the nodes log about themselves and about each other. A claim is one
 * such statement, a tenure is the time in which one node led, and a term is the number of an election, as in
 * Raft.
 */

import type { Signal } from '#catalog/patterns/names';
import type { SignalMatch } from '#catalog/signals/signal';
import { contains, overlap } from '#common/interval';
import type { LogEvent } from '#formats/logs/event';
import { recordBody } from '#telemetry/table/record-body';
import type { Run } from '../../run/run.ts';
import type { Downtime } from './downtimes.ts';
import type { Lifetime } from './lifetimes.ts';
import type { PeerFinder } from './peer-finder.ts';
import { hasSignal, readSignalRows } from './signal-rows.ts';

/** The time in which one node led. */
export interface Tenure {
  readonly leader: string;
  readonly term: number | undefined;
  /** The first record that shows it. */
  readonly row: number;
  /** Undefined if the logs first name this leader when it is replaced. */
  readonly startMs: number | undefined;
  /** When the leader said that it no longer leads, or shut down. */
  endMs: number | undefined;
  /** When the leader last said that it leads. */
  claimMs: number | undefined;
}

interface Claim {
  /** `led`: the node is being replaced. */
  readonly says: 'leads' | 'led' | 'resigns';
  readonly node: string;
  readonly isOwn: boolean;
  /** The node that logged it. */
  readonly writer?: string | undefined;
  readonly term: number | undefined;
  readonly row: number;
  readonly timeMs: number;
}

const RESIGNATIONS: readonly Signal[] = ['leader-stepped-down', 'role-replica', 'leader-lost'];
const SIGNALS: readonly Signal[] = ['role-primary', 'leader-elected', 'leader-replaced', ...RESIGNATIONS];
/** Leaders that follow each other faster than this lead different things, such as partitions or queues. */
const MIN_TENURE_MS = 1_000;
/** A line that names what is led is from a system with many groups, each of which counts its own terms. */
const NAMES_GROUP = /partition|region|shard|range|group|tablet|queue|stream|channel|\br\d{1,9}\//i;

/** The tenures of each service that has one leader at a time, in time order. */
export async function findTenures(
  run: Run,
  lifetimes: readonly Lifetime[],
  downtimes: readonly Downtime[],
  peers: PeerFinder,
): Promise<Tenure[][]> {
  const claims: Claim[] = [];
  const read = (event: LogEvent, matches: SignalMatch[]) => ({
    term: matches.find(({ attrs }) => attrs.term !== undefined)?.attrs.term,
    named: matches.find(({ signal }) => signal.startsWith('leader-') && !RESIGNATIONS.includes(signal))?.attrs
      .peer,
    names: matches.some(({ signal }) => RESIGNATIONS.includes(signal))
      ? peers.mentionsIn(event, []).names
      : [],
  });
  if (run.signals.formsWith('role-primary', 'leader-elected').length === 0) return [];
  const isComplete = await readSignalRows(run, SIGNALS, read, (row, { term, named, names }) => {
    const writer = run.nodeOf(row).name;
    const add = (says: Claim['says'], node: string | undefined): void => {
      if (node !== undefined)
        claims.push({ says, node, isOwn: node === writer, writer, term, row, timeMs: run.table.timeOf(row) });
    };
    if (hasSignal(run, row, ['role-primary'])) add('leads', writer);
    else if (named !== undefined)
      add(hasSignal(run, row, ['leader-replaced']) ? 'led' : 'leads', peers.nodeNamed(named));
    else if (hasSignal(run, row, RESIGNATIONS) && names.every((name) => name === writer))
      add('resigns', writer);
  });
  const ends = [
    ...lifetimes.flatMap(({ node, end }) => (end ? { node, ...end } : [])),
    // A new process leads only once it has won again.
    ...lifetimes.flatMap(({ node, next }) =>
      next ? { node, row: next.rows[0] ?? 0, timeMs: next.period.startMs - 1 } : [],
    ),
    ...downtimes.flatMap(({ type, node, row, period }) =>
      type === 'end' ? { node, row, timeMs: period.startMs } : [],
    ),
  ];
  for (const { node, row, timeMs } of ends)
    if (node.name !== undefined)
      claims.push({ says: 'resigns', node: node.name, isOwn: false, term: undefined, row, timeMs });
  claims.sort((a, b) => a.timeMs - b.timeMs || a.row - b.row);
  return groupsOf(run, isComplete ? claims : [])
    .map((groupClaims) => tenuresOf(withoutRumors(run, groupClaims)))
    .filter((tenures) => isOneGroup(run, tenures));
}

/**
 * Groups the claims by service. Two services are joined if a node that has led in the first names a node of
 * the second as leader.
 */
function groupsOf(run: Run, claims: readonly Claim[]): Claim[][] {
  const { map } = run.loaded.inputs;
  const winners = winnersOf(claims);
  const joined = new Map<string, string>();
  const groupOf = (node: string): string => {
    let service = map.serviceOf(node);
    for (let next = joined.get(service); next !== undefined; next = joined.get(service)) service = next;
    return service;
  };
  for (const { says, node, writer = node } of claims)
    if (says === 'leads' && winners.has(writer) && groupOf(writer) !== groupOf(node))
      joined.set(groupOf(writer), groupOf(node));
  return [...Map.groupBy(claims, ({ node }) => groupOf(node)).values()];
}

function winnersOf(claims: readonly Claim[]): Set<string> {
  return new Set(claims.flatMap(({ says, isOwn, node }) => (says === 'leads' && isOwn ? node : [])));
}

/**
 * A node may name a candidate as its leader. Where nodes log their own wins, a node whose log has no win did
 * not win. The first leader may have won before its log begins.
 */
function withoutRumors(run: Run, claims: readonly Claim[]): readonly Claim[] {
  if (winnersOf(claims).size === 0) return claims;
  const periods = new Map(run.nodes.map(({ name, period }) => [name, period]));
  const first = claims.find(({ says }) => says === 'leads');
  return claims.filter((claim) => {
    const { says, isOwn, node, timeMs } = claim;
    const period = periods.get(node);
    return says !== 'leads' || isOwn || claim === first || !period || !contains(period, timeMs);
  });
}

function tenuresOf(claims: readonly Claim[]): Tenure[] {
  const tenures: Tenure[] = [];
  const latest = new Map<string, Tenure>();
  // A leader that is first named when it is replaced may be down by then.
  const downMs = new Map<string, number>();
  for (const { says, node, isOwn, term, row, timeMs } of claims) {
    const [current, ofNode] = [tenures.at(-1), latest.get(node)];
    if (says === 'resigns') {
      if (ofNode) ofNode.endMs ??= timeMs;
      if (!isOwn) downMs.set(node, timeMs);
      continue;
    }
    const isNewTerm = term !== undefined && ofNode?.term !== undefined && term > ofNode.term;
    const goesOn =
      ofNode !== undefined && !isNewTerm && ofNode.endMs === undefined && (isOwn || ofNode === current);
    // A node that was cut off names a leader late.
    const isStale = !isOwn && (term === undefined ? ofNode !== undefined : term <= (current?.term ?? -1));
    if (goesOn && isOwn && says === 'leads') ofNode.claimMs = timeMs;
    if (goesOn || isStale || (says === 'led' && current !== undefined)) continue;
    const startMs = says === 'leads' ? timeMs : undefined;
    const tenure = {
      leader: node,
      term,
      row,
      startMs,
      endMs: says === 'led' ? downMs.get(node) : undefined,
      claimMs: isOwn ? startMs : undefined,
    };
    tenures.push(tenure);
    latest.set(node, tenure);
  }
  return tenures;
}

function isOneGroup(run: Run, tenures: readonly Tenure[]): boolean {
  const follows = (tenure: Tenure, previous: Tenure | undefined): boolean =>
    previous === undefined ||
    sharesTerm(run, previous, tenure) ||
    ((tenure.startMs ?? 0) - (previous.startMs ?? -Infinity) >= MIN_TENURE_MS &&
      (tenure.term ?? Infinity) > (previous.term ?? -1));
  return tenures.length > 0 && tenures.every((tenure, i) => follows(tenure, tenures[i - 1]));
}

/** Whether two nodes each say that they lead the same group in the same term. Logs of different times are of two runs. */
export function sharesTerm(run: Run, a: Tenure, b: Tenure): boolean {
  if (a.term === undefined || a.term !== b.term || a.leader === b.leader) return false;
  const [first, second] = [a, b].map(({ leader, claimMs, row }) =>
    claimMs === undefined || NAMES_GROUP.test(recordBody(run.access.reader.event(row)).replaceAll(leader, ''))
      ? undefined
      : run.nodes.find(({ name }) => name === leader)?.period,
  );
  return first !== undefined && second !== undefined && overlap(first, second);
}
