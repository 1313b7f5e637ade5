import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { workedOffMuch } from '../absences/worked-off-much.ts';
import { type Case, factsOf, type NodeFact } from '../case.ts';
import { distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import { tellApartMove } from '../tell-apart-move.ts';
import { duration, during } from '../wording.ts';

type Silence = NodeFact & SilenceFact;

const SURPRISING = 3;
/** The first caller gives up so soon after its callee's last record, and the last one about its next. */
const PATIENCE_MS = 15_000;
/** Who speaks again so much later than another waited for that one's work. */
const FOLLOWS_MS = 250;
const CONSUMERS = 3;
const STRENGTH = 0.66;

/**
 * Requests that time out in access logs which name no server, laid at what the silences of just that time point to: the service
 * that answers requests and is the first to speak again; or the broker, where its consumers all go on at once with what has piled
 * up. Undefined where they point to nobody.
 */
export function ofSilentServices(input: Case, timeouts: Hypothesis): Hypothesis | undefined {
  const { startMs, endMs, nodes: callers } = timeouts;
  if (endMs === undefined) return undefined;
  const silences = factsOf(input, 'silence')
    .filter(({ node, after, surprise }) => after && surprise >= SURPRISING && !callers.includes(node))
    .filter((one) => one.startMs <= startMs && one.startMs >= startMs - PATIENCE_MS)
    .filter((one) => Math.abs(one.endMs - endMs) <= PATIENCE_MS)
    .sort((a, b) => a.endMs - b.endMs);
  const [first] = silences;
  if (first === undefined) return undefined;
  const own = silences.filter(({ node }) => node.cluster === first.node.cluster);
  const isAwaited =
    input.serving?.has(first.node) === true &&
    silences.every((other) => own.includes(other) || other.endMs >= first.endMs + FOLLOWS_MS);
  const culprits = isAwaited ? nodesOf(own) : stillBroker(input, silences);
  if (culprits.length === 0) return undefined;
  const told = isAwaited ? own : silences;
  const fromMs = Math.max(...told.map((one) => one.startMs));
  const who = listNames(culprits);
  const then = isAwaited
    ? 'and resumed first'
    : `and then cleared a backlog; ${who} logged nothing in that period`;
  return {
    ...timeouts,
    pattern: 'process-pause',
    culprits,
    nodes: distinct(culprits, callers, nodesOf(silences)),
    startMs: fromMs,
    endMs: first.endMs,
    title: `${who} was paused or unreachable for ${duration(first.endMs - fromMs)}`,
    summary: `Requests from ${listNames(callers)} timed out, and no line names their target. ${listNames(nodesOf(told))} logged nothing ${during(fromMs, first.endMs)}, ${then}.`,
    proofs: [...told.slice(0, 1).flatMap((one) => proofsOfSilence(one, one.node, 4.5)), ...timeouts.proofs],
    undecided: true,
    unspecific: false,
    firstMove: tellApartMove(who),
    strength: STRENGTH,
  };
}

function nodesOf(silences: readonly Silence[]): Node[] {
  return distinct(silences.map(({ node }) => node));
}

/** Had the callers waited for their database, they would have sent nothing, and nothing would have piled up. */
function stillBroker(input: Case, silences: readonly Silence[]): Node[] {
  const rushed = silences.filter(({ node, endMs, expected, gapMs }) =>
    workedOffMuch(input, node, endMs, expected / gapMs),
  );
  const fromMs = Math.max(...rushed.map(({ startMs }) => startMs));
  const toMs = Math.min(...rushed.map(({ endMs }) => endMs)) - FOLLOWS_MS;
  const brokers = input.nodes.filter(({ kind }) => kind === 'broker');
  const isStill = brokers.every((node) => input.activity.get(node)?.count(fromMs, toMs) === 0);
  return rushed.length >= CONSUMERS && brokers.length === 1 && isStill ? brokers : [];
}
