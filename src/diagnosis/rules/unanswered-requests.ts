import { isProblem } from '../../logs/is-problem.ts';
import { counted } from '../../logs/plural.ts';
import { type Observation, observationsOf, recordOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { awaitedIn, dependenciesOf, lowestOf } from '../dependencies.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { besideFellows, contentFellows } from '../services/beside-fellows.ts';
import { ofSilentCallees } from '../services/of-silent-callees.ts';
import { ofStillServers } from '../services/of-still-servers.ts';
import { unconnectedCallers } from '../services/unconnected-callers.ts';
import { NO_CONNECTION, UNFIT_INPUT } from '../signal-groups.ts';
import { countOf, troublesOf } from '../stated-fault.ts';
import { during } from '../wording.ts';

const GIVEN_UP = ['request-timeout', 'retries-exhausted'];
const SEVERAL = 3;
const CALM_MS = 15_000;
const AT_LEAST = 8;
/** A patient caller gives up seldom: fewer records count where they tell of so much waiting in all. */
const LONG_WAITS_MS = 30_000;
/** Who times out so now and then all the time has short patience. */
const FOR_A_TIME = 0.6;
/** Unless the logs begin with so long a calm. */
const KNOWN_CALM_MS = 50_000;
const STARTING_MS = 10_000;
/** Errors that go on for so long are no background, though they are few. */
const LASTING_MS = 20_000;
const WORTH_TELLING = 0.5;

/**
 * Requests that time out in number, while connections come about: whoever should answer is slow, or stands still. Many
 * services log how long their callers waited nowhere, so that only these callers tell of it.
 */
export function unansweredRequests(model: ClusterModel): Hypothesis[] {
  const { input } = model;
  const noWaits = new Set(observationsOf(input, [...NO_CONNECTION, ...UNFIT_INPUT]).map(recordOf));
  const waits = observationsOf(input, GIVEN_UP).filter(
    (seen) =>
      !seen.untimed &&
      !noWaits.has(recordOf(seen)) &&
      !model.isExcused(seen.observer, seen.timeMs) &&
      !seen.subjects.some((node) => model.isExcused(node, seen.timeMs)),
  );
  return [
    ...troublesOf(waits, CALM_MS).flatMap((episode) => slowIn(model, episode) ?? []),
    ...unconnectedCallers(model),
  ];
}

function slowIn(model: ClusterModel, episode: readonly Observation[]): Hypothesis | undefined {
  const { input } = model;
  const callee = lowestOf(episode, dependenciesOf(input));
  const own = episode.filter((seen) => awaitedIn(seen) === callee);
  const [first] = own;
  const last = own.at(-1);
  const count = countOf(own);
  const waitedMs = own.reduce((sum, { attrs }) => sum + (attrs.ms ?? 0), 0);
  const isMuch = count >= AT_LEAST || (count >= AT_LEAST / 2 && waitedMs >= LONG_WAITS_MS);
  if (callee === undefined || !first || !last || !isMuch) return undefined;
  const isMost = last.timeMs - first.timeMs > (input.endMs - input.startMs) * FOR_A_TIME;
  if (isMost && first.timeMs - input.startMs < KNOWN_CALM_MS) return undefined;
  if (first.timeMs - input.startMs < STARTING_MS) return undefined;
  const callers = distinct(own.map(({ observer }) => observer));
  const isNamed = callers.some((caller) => caller !== callee);
  // Who does not say for whom it waits may wait for one that others cannot connect to just then.
  const missed = observationsOf(input, ['connection-timeout', 'no-route'], {
    fromMs: first.timeMs,
    toMs: last.timeMs,
  }).flatMap(({ subjects }) => subjects);
  const told = `${listNames(callers)} logged ${counted(count, 'timeout')} ${during(first.timeMs, last.timeMs)}${isNamed ? ` waiting for ${callee.name}` : ' without naming the server'}`;
  const strength = 0.4 + 0.08 * Math.log10(count) + (isNamed ? 0.05 : 0) + (callers.length > 1 ? 0.08 : 0);
  const isLasting = last.timeMs - first.timeMs >= LASTING_MS && own.every(({ level }) => isProblem(level));
  const slow: Hypothesis = {
    pattern: 'latency-spike',
    culprits: [callee],
    nodes: distinct(
      [callee],
      episode.map(({ observer }) => observer),
      isNamed ? [] : missed,
    ),
    startMs: first.timeMs - Math.min(first.attrs.ms ?? 0, CALM_MS),
    endMs: endOfTrouble(input, own),
    title: isNamed ? `${callee.name} responds too slowly` : `requests from ${callee.name} time out`,
    summary: `${told}. No connection failure is logged: the server was slow, paused, or partitioned with the connection still open.`,
    proofs: own.slice(0, 6).map((seen) => proofOf(seen, 4)),
    support: count,
    strength: Math.max(isLasting ? WORTH_TELLING : 0, Math.min(0.66, strength)),
  };
  if (!isNamed)
    return (
      ofSilentCallees(model, slow) ??
      ofSharedServer(model, slow, episode, first) ??
      besideFellows(input, slow, callee)
    );
  const servesOthers =
    first.inferredSubject !== undefined && contentFellows(input, first.observer, slow).length > 0;
  return (servesOthers ? undefined : ofStillServers(model, slow, episode)) ?? slow;
}

/** Several that give up in the same words, none of which calls another, wait for something that they share. */
function ofSharedServer(
  { input }: ClusterModel,
  slow: Hypothesis,
  episode: readonly Observation[],
  first: Observation,
): Hypothesis | undefined {
  const alike = episode.filter(
    ({ subjects, templateId }) => subjects.length === 0 && templateId === first.templateId,
  );
  const callers = distinct(alike.map(({ observer }) => observer));
  const { dependsOn } = dependenciesOf(input);
  if (callers.length < SEVERAL || callers.some((one) => callers.some((other) => dependsOn(one, other))))
    return undefined;
  const who = listNames(callers);
  const move = `find the dependency that ${who} share (see their configuration), and add its log or metrics for <time>`;
  return {
    ...slow,
    culprits: [],
    title: `requests from ${who} time out`,
    summary: `${who} logged the same timeout ${counted(countOf(alike), 'time')} without naming the server. That points to a shared dependency, not to one of them.`,
    firstMove: { lasting: move, over: move },
    proofs: firstOfEach(alike).map((seen) => proofOf(seen, 4)),
  };
}
