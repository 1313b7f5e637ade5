import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis } from '../hypothesis.ts';
import type { Span } from '../span.ts';
import { heardBothWays } from './heard-both-ways.ts';
import { type BrokenLink, backAt, endsOf, HEARD, LEARNS, UNHEARD_MS } from './link-testimony.ts';
import type { Edge } from './reachability.ts';

const TIMES = 2;
const WITHIN_MS = 1_000;

/** One that calls an election as the lost member comes back has missed another for a moment. */
const NEARLY_ALL = 0.9;

/** Members that have a part in nearly all links that broke. */
function centresOf(links: readonly Edge[]): Node[] {
  const isOf = (end: Node) => (link: Edge) => link.observer === end || link.subject === end;
  return endsOf(links).filter((end) => links.filter(isOf(end)).length >= links.length * NEARLY_ALL);
}

/** A node finds out that it hears nobody before its connections break. */
const SOONER_MS = 10_000;
/** What is heard so soon after the loss has come through a broken link, not one that is whole again. */
const SOON_MS = 3_000;

/**
 * A member that has lost others, though what it sends reaches them: they refuse it their votes, and it learns of no
 * leader; or they hear it call them dead.
 */
export function heardByLost(model: ClusterModel, links: readonly Edge[]): BrokenLink | undefined {
  const fromMs = links[0]?.timeMs ?? 0;
  const lastMs = links.at(-1)?.timeMs ?? 0;
  for (const centre of centresOf(links)) {
    const lost = distinct(links.filter(({ observer }) => observer === centre).map(({ subject }) => subject));
    const heardBy = (signal: string, span: Span) =>
      observationsOf(model.input, [signal], span).filter(
        // Behind the one who called, a record may name the leader that its stream still follows.
        ({ observer, subjects }) => lost.includes(observer) && subjects[0] === centre,
      );
    const called = heardBy('vote-refused', { fromMs: fromMs - SOONER_MS, toMs: fromMs + SOON_MS }).filter(
      ({ timeMs }) => !learnsSoon(model, centre, timeMs),
    );
    const backMs = backAt(model, centre, fromMs) ?? Number.POSITIVE_INFINITY;
    const accused = heardBy('accusation-heard', { fromMs, toMs: Math.min(lastMs, backMs - WITHIN_MS) });
    // What is heard only late waited in a queue until the link was whole again.
    const isSoon = (accused[0]?.timeMs ?? lastMs) - fromMs <= (lastMs - fromMs) / 2;
    const isAccused =
      isSoon &&
      areHeard(model, centre, accused) &&
      distinct(accused.map(({ observer }) => observer)).length >= TIMES;
    const shown = isAccused ? accused : called;
    if (shown.length === 0 || heardBothWays(model, centre, { fromMs, toMs: lastMs }).length >= TIMES)
      continue;
    const seers = distinct(shown.map(({ observer }) => observer));
    return { ends: [centre], seers, kept: `still heard from ${centre.name}`, shown };
  }
  return undefined;
}

const HEARD_SHARE = 0.5;

/** Whether most of what a member says ill of others is heard soon: one whose link comes and goes is heard now and then. */
function areHeard({ input }: ClusterModel, centre: Node, accused: readonly Observation[]): boolean {
  const span = { observer: centre, fromMs: accused[0]?.timeMs ?? 0, toMs: accused.at(-1)?.timeMs ?? 0 };
  const accusations = observationsOf(input, ['member-suspected'], span);
  const heard = accusations.filter((said) =>
    accused.some(({ timeMs }) => timeMs >= said.timeMs - WITHIN_MS && timeMs <= said.timeMs + SOON_MS),
  );
  return heard.length >= accusations.length * HEARD_SHARE;
}

function learnsSoon({ input }: ClusterModel, observer: Node, fromMs: number): boolean {
  return observationsOf(input, LEARNS, { observer, fromMs, toMs: fromMs + UNHEARD_MS }).length > 0;
}

/** A member that has lost others, they it, and whose calls for votes reach a third which misses nobody. */
export function heardByThird(model: ClusterModel, links: readonly Edge[]): BrokenLink | undefined {
  const fromMs = (links[0]?.timeMs ?? 0) + WITHIN_MS;
  const lastMs = links.at(-1)?.timeMs ?? 0;
  for (const centre of centresOf(links)) {
    const lost = endsOf(links).filter((end) => end !== centre);
    const toMs = (backAt(model, centre, lastMs) ?? lastMs) - WITHIN_MS;
    const told = observationsOf(model.input, HEARD, { fromMs, toMs }).filter(
      ({ observer, subjects }) =>
        observer !== centre && observer.cluster === centre.cluster && subjects.includes(centre),
    );
    // Once those it lost hear it as well, the link is whole again.
    const wholeAt = told.findIndex(({ observer }) => lost.includes(observer));
    const shown = told.slice(0, wholeAt < 0 ? told.length : wholeAt);
    const spanMs = (shown.at(-1)?.timeMs ?? 0) - (shown[0]?.timeMs ?? 0);
    if (shown.length < TIMES || spanMs < WITHIN_MS) continue;
    const seers = distinct(shown.map(({ observer }) => observer));
    const ends = lost.length === 1 ? [centre, ...lost] : [centre];
    return { ends, seers, kept: `still heard from ${centre.name}`, shown };
  }
  return undefined;
}

const AGAIN_MS = 3_000;

/** One that a leader leaves out of every new list, though the others are called to vote again and again: it calls them. */
export function leftOutOfLists(
  model: ClusterModel,
  links: readonly Edge[],
  { startMs, endMs }: Hypothesis,
): BrokenLink | undefined {
  const [gone, ...more] = distinct(links.map(({ subject }) => subject));
  const [teller, ...others] = distinct(links.map(({ observer }) => observer));
  if (gone === undefined || teller === undefined || more.length + others.length > 0) return undefined;
  const fromMs = links[0]?.timeMs ?? startMs;
  // One who is not seen to come back is gone to the end of the logs.
  const span = { fromMs, toMs: endMs !== undefined && endMs > fromMs ? endMs : model.input.endMs };
  const runs = (model.input.activity.get(gone)?.count(span.fromMs, span.toMs) ?? 0) > 0;
  const lists = observationsOf(model.input, ['members-listed'], { ...span, observer: teller }).filter(
    ({ named, timeMs }) => !named.includes(gone) && timeMs > span.fromMs,
  );
  if (!runs || lists.length < TIMES) return undefined;
  const calls = observationsOf(model.input, ['election-started'], span).filter(
    ({ observer }) => observer !== gone && observer !== teller && observer.cluster === gone.cluster,
  );
  const between = lists.filter((list, i) => {
    const beforeMs = lists[i - 1]?.timeMs ?? span.fromMs;
    return calls.some(({ timeMs }) => timeMs > beforeMs && timeMs < list.timeMs);
  });
  const [first] = between;
  const last = between.at(-1);
  if (!first || !last || between.length < TIMES || last.timeMs - first.timeMs < AGAIN_MS) return undefined;
  return {
    ends: [teller, gone],
    seers: distinct(calls.map(({ observer }) => observer)),
    kept: `still heard from ${gone.name}`,
    shown: [...calls.slice(0, 2), ...between.slice(-1)],
  };
}
