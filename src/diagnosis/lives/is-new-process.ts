import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { CLOSED, UNREACHABLE, UNREST } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { HAS_RUN } from './has-run.ts';
import { mayOpenWithStart, opensLate } from './openings.ts';
import { isOnlyOfStart, STARTING_MS, weightOfStart } from './start-words.ts';

/** A silence, and the words of a start that end it. */
interface Resumption extends Span {
  node: Node;
  words: readonly Observation[];
  /** An earlier start opened with the same word. */
  isAgain: boolean;
}

/** The surer it is that a process had ended, the less the words of its start need weigh. */
const WEIGHT_AFTER = { refusal: 2, fullLeave: 2, goodbye: 6, closing: 5, loss: 7, nothing: 12 };
/** What it adds that a telling word is the very first. */
const FIRST_WORD = 3;

/** With no silence at all, a banner may be that of a part. */
const MANY_WORDS = 4;

const MOMENT_MS = 250;
const NOTICED_MS = 1_000;
const ENDS = ['process-stopping', 'startup-failed'];
/** A process has ended so soon after its goodbye; one that waits for its clients, within the second time. */
const GOODBYE_MS = 5_000;
const DRAINING_MS = 30_000;
/** A shorter silence says nothing by itself. */
const AWAY_MS = 5_000;
/** A supervisor tries again within this time. */
const NEXT_TRY_MS = 60_000;
const TROUBLED_MS = 15_000;

/** Whether the one that speaks after a silence is a new process, and not one that wakes or finds its fellows again. */
export function isNewProcess(input: Case, resumption: Resumption): boolean {
  const telling = resumption.words.find(isOnlyOfStart);
  if (telling === undefined || wakesToLosses(input, resumption, telling)) return false;
  const first =
    telling.timeMs <= resumption.toMs + MOMENT_MS && telling === resumption.words[0] ? FIRST_WORD : 0;
  return weightOfStart(resumption.words) + first >= weightNeeded(input, resumption);
}

/** A new process has no connection yet that could break or run out of time, and no role to give up. */
function wakesToLosses(input: Case, { node, fromMs, toMs }: Resumption, telling: Observation): boolean {
  const waking = { observer: node, fromMs: Math.max(fromMs, toMs - MOMENT_MS), toMs: telling.timeMs };
  const refused = placesOf(observationsOf(input, ['connection-refused'], waking));
  return observationsOf(input, [...HAS_RUN, ...UNREACHABLE, 'role-replica'], waking).some(
    (seen) =>
      (seen.file !== telling.file || seen.position <= telling.position) && !refused.has(placeOf(seen)),
  );
}

function weightNeeded(input: Case, resumption: Resumption): number {
  const { node, fromMs, toMs, isAgain } = resumption;
  const missed = lossesOf(input, resumption);
  const closed = missed.filter(({ signal, subjects }) => CLOSED.includes(signal) && subjects.includes(node));
  const saidEnd = (withinMs: number): boolean => endsWithGoodbye(input, resumption, withinMs);
  if (saidEnd(2 * NOTICED_MS) && tookFullLeave(input, resumption)) return WEIGHT_AFTER.fullLeave;
  if (toMs === fromMs && resumption.words.length < MANY_WORDS) return Number.POSITIVE_INFINITY;
  if (toMs === fromMs) return saidEnd(GOODBYE_MS) ? WEIGHT_AFTER.loss : WEIGHT_AFTER.nothing;
  // One that has just been elected refuses for a moment, and writes on.
  if (closed.some(({ signal, timeMs }) => signal === 'connection-refused' && timeMs >= fromMs - MOMENT_MS))
    return WEIGHT_AFTER.refusal;
  if (saidEnd(GOODBYE_MS)) return WEIGHT_AFTER.goodbye;
  if ((isAgain && toMs - fromMs < NEXT_TRY_MS) || saidEnd(DRAINING_MS)) return WEIGHT_AFTER.loss;
  const isClosed = closed.length > 0;
  if (hasOtherReason(input, resumption)) return isClosed ? WEIGHT_AFTER.nothing : Number.POSITIVE_INFINITY;
  if (isClosed) return WEIGHT_AFTER.closing;
  return missed.length > 0 ? WEIGHT_AFTER.loss : WEIGHT_AFTER.nothing;
}

/** Whether it said so shortly before its silence that it ends, and has not started since. */
function endsWithGoodbye(input: Case, { node, fromMs, toMs }: Resumption, withinMs: number): boolean {
  const last = { observer: node, fromMs: fromMs - withinMs, toMs: Math.min(toMs - 1, fromMs + NOTICED_MS) };
  return ENDS.includes(observationsOf(input, [...ENDS, 'process-started'], last).at(-1)?.signal ?? '');
}

const GOODBYES = 3;

/** Whether it said goodbye in several known ways and has since been away for a moment: a part that ends has one such way. */
function tookFullLeave(input: Case, { node, fromMs, toMs }: Resumption): boolean {
  const goodbyes = observationsOf(input, ['process-stopping'], {
    observer: node,
    fromMs: fromMs - GOODBYE_MS,
    toMs,
  });
  return (
    new Set(goodbyes.map(({ templateId }) => templateId)).size >= GOODBYES &&
    goodbyes.every(({ timeMs }) => timeMs <= toMs - NOTICED_MS)
  );
}

/** What others say of missing it meanwhile, in whatever words; of an address that is nobody's too, where its own is not known. */
function lossesOf(input: Case, { node, fromMs, toMs }: Resumption): Observation[] {
  const mayBeIt = (subject: Node): boolean =>
    subject === node || (subject.streams.length === 0 && node.hosts.size === 0);
  return [input, { observations: input.unworded?.() ?? [] }]
    .flatMap((said) => observationsOf(said, UNREACHABLE, { fromMs: fromMs - NOTICED_MS, toMs }))
    .filter(({ observer, subjects }) => observer !== node && subjects.some(mayBeIt));
}

/**
 * Whether it may be going on with a slow first start, or starts only parts of itself: after a trouble that it lived through, or
 * without the banner that its software is seen to have.
 */
function hasOtherReason(input: Case, { node, fromMs, toMs }: Resumption): boolean {
  const isOpening = toMs <= (input.activity.get(node)?.firstMs ?? 0) + MOMENT_MS;
  if (toMs - fromMs < AWAY_MS || (isOpening ? !opensLate(input, node) : mayOpenWithStart(input, node)))
    return true;
  const banners = observationsOf(input, ['process-started']).filter(
    ({ observer }) => observer.cluster === node.cluster,
  );
  const starting = { observer: node, fromMs: toMs, toMs: toMs + STARTING_MS };
  if (observationsOf(input, ['process-started'], starting).length > 0) return false;
  const before = { observer: node, fromMs: fromMs - TROUBLED_MS, toMs: fromMs + MOMENT_MS };
  return banners.length > 0 || observationsOf(input, [...UNREACHABLE, ...UNREST], before).length > 0;
}
