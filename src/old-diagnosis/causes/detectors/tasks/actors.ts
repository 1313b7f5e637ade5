import { distinct, groupBy, maxBy, tally } from '../../../../common/collections.ts';
import type { Node } from '../../../../system/node.ts';
import { REACTION_MS } from '../../../read/time-scales.ts';
import { quote } from '../../../work/entries.ts';
import { countCases, type Deviation, handoffsOf, isHandedBack } from '../../../work/ids/deviations.ts';
import { idOf, isSetback, type Step, type Story } from '../../../work/ids/stories.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import {
  type Candidate,
  citeLine,
  type Detector,
  type EvidenceLine,
  idList,
  ramp,
  WEIGHT,
} from '../detector.ts';
import { nodesNamed } from '../fact-candidate.ts';
import type { LineRole } from '../note.ts';

/** Agents or workers that hand work back and forth, wait for each other, or stop taking part. */
export const actors: Detector = {
  id: 'actors',
  patterns: ['livelock', 'distributed-deadlock', 'byzantine-silent-failure'],
  detect: (timeline) =>
    timeline.deviations.flatMap((one) =>
      [handoffLoop, mutualWait, absentMember].flatMap((name) => name(timeline, one)),
    ),
};

/** The number of handoffs or ids that may be chance, and the number that leaves no doubt. */
const MANY = { from: 3, to: 30 };

function citeSteps(timeline: ClusterTimeline, steps: readonly Step[], note?: LineRole): EvidenceLine[] {
  return steps.flatMap(({ entry }) =>
    nodesNamed(timeline, [entry.stream]).flatMap((node) => citeLine(quote(entry), node, WEIGHT.key, note)),
  );
}

function writersOf(evidence: readonly EvidenceLine[]): Node[] {
  return distinct(evidence.map(({ node }) => node));
}

function handoffLoop(timeline: ClusterTimeline, deviation: Deviation): Candidate[] {
  if (deviation.type !== 'repeating') return [];
  const { cases, isOngoing } = deviation;
  const [{ story, step }] = cases;
  const loop = story.steps.slice(story.steps.indexOf(step));
  const turns = handoffsOf(cases[0]);
  // Those that only finish the work are no part of the loop.
  const passing = [...groupBy(turns, ({ actor }) => actor).values()].filter(({ length }) => length > 1);
  if (passing.length < 2 || !isHandedBack(cases[0], deviation.times)) return [];
  const names = passing.flatMap(([first]) => first?.actor ?? []);
  // Replicas that apply the same updates alternate too. A step outside the routine must say who is next.
  const isAddressed = (turn: Step): boolean =>
    names.some((name) => name !== turn.actor && mentions(turn, name));
  if (deviation.usual === 0 && turns.filter(isAddressed).length * 2 < turns.length) return [];
  const evidence = citeSteps(timeline, [...passing.flatMap((own) => own.slice(0, 1)), ...turns.slice(-1)]);
  const endMs = cases.reduce((latest, one) => Math.max(latest, one.story.last.entry.timeMs), 0);
  return [
    {
      pattern: 'livelock',
      message: {
        id: 'handoff-loop',
        data: {
          actors: idList(names),
          ids: idList(cases.map((one) => idOf(one.story))),
          first: idList([idOf(story)]),
          times: turns.length,
        },
      },
      culprits: writersOf(evidence),
      affected: [],
      interval: { startMs: step.entry.timeMs, endMs: isOngoing ? undefined : endMs },
      evidence,
      support: loop.length,
      showsHarm: true,
      features: {
        many: ramp(turns.length, MANY.from, MANY.to),
        retried: loop.filter(isSetback).length * MANY.from * names.length >= turns.length,
      },
    },
  ];
}

/** Whether a record names an actor, by its whole name or the last part of a dotted one. */
function mentions({ entry: { record } }: Step, actor: string): boolean {
  const { message, fields = {} } = record.event;
  const texts = [message, ...Object.values(fields).filter((value) => typeof value === 'string')];
  const words = new Set(texts.flatMap((text) => text.split(/[^\w-]+/)));
  return words.has(actor.slice(actor.lastIndexOf('.') + 1));
}

/** The deadlock candidate for actors whose last records are about unfinished ids and name each other in a circle. */
function mutualWait(timeline: ClusterTimeline, deviation: Deviation): Candidate[] {
  if (deviation.type !== 'stopped') return [];
  const { cohort, cases } = deviation;
  const lastOf = new Map<string, { story: Story; step: Step }>();
  for (const story of cohort.stories)
    for (const step of story.steps)
      if (step.entry.timeMs >= (lastOf.get(step.actor)?.step.entry.timeMs ?? 0))
        lastOf.set(step.actor, { story, step });
  const stopped = new Set(cases.map(({ story }) => story));
  // A last step that hardly any other id has is no known ending.
  const endings = tally(cohort.stories.map(({ last }) => last.kind));
  const isOpen = (story: Story): boolean =>
    stopped.has(story) || (endings.get(story.last.kind) ?? 0) < MANY.from;
  const waiting = [...lastOf.values()].filter(
    ({ story, step }) => step === story.last && isOpen(story) && !isSetback(step),
  );
  const circles = waiting.map((start) => {
    const path = [start];
    for (;;) {
      const { step } = path.at(-1) ?? start;
      const next = waiting.find((one) => one.step !== step && mentions(step, one.step.actor));
      if (next === undefined || path.includes(next)) return next === start ? path : [];
      path.push(next);
    }
  });
  const circle = maxBy(circles, ({ length }) => length) ?? [];
  if (circle.length === 0) return [];
  const steps = circle.map(({ step }) => step);
  const ids = distinct(circle.map(({ story }) => idOf(story)));
  const evidence = citeSteps(timeline, steps, 'task-last-seen');
  return [
    {
      pattern: 'distributed-deadlock',
      message: {
        id: 'mutual-wait',
        data: {
          actors: idList(steps.map(({ actor }) => actor)),
          ids: idList(ids),
          others: cases.filter(({ story }) => !ids.includes(idOf(story))).length || undefined,
        },
      },
      culprits: writersOf(evidence),
      affected: [],
      interval: { startMs: Math.min(...steps.map(({ entry }) => entry.timeMs)), endMs: undefined },
      evidence,
      support: cases.length,
      showsHarm: true,
      features: { many: ramp(cases.length, MANY.from, MANY.to) },
    },
  ];
}

function absentMember(timeline: ClusterTimeline, deviation: Deviation): Candidate[] {
  if (deviation.type !== 'absent' || !deviation.isMember || !deviation.isOngoing) return [];
  // If the work ends as before, the member may have been removed on purpose.
  if (!deviation.endsOtherwise) return [];
  const { lastSeen, cases } = deviation;
  const [{ step }] = cases;
  const own = citeSteps(timeline, [lastSeen], 'last-task');
  const peers = citeSteps(timeline, [step], 'peer-works');
  const lastMs = cases.at(-1)?.step.entry.timeMs ?? 0;
  // A node whose log ends has stopped or crashed, which other detectors tell apart.
  const isRunning = (node: Node): boolean =>
    (timeline.activity.get(node)?.lastMs ?? 0) >= lastMs - REACTION_MS;
  if (!writersOf(own).some(isRunning)) return [];
  return [
    {
      pattern: 'byzantine-silent-failure',
      message: {
        id: 'absent-member',
        data: {
          actor: idList([lastSeen.actor]),
          count: countCases(deviation),
          ids: idList(cases.map(({ story }) => idOf(story))),
        },
      },
      culprits: writersOf(own),
      affected: writersOf(peers),
      interval: { startMs: lastSeen.entry.timeMs, endMs: undefined },
      evidence: [...own, ...peers],
      support: cases.length,
      showsHarm: true,
      features: { many: ramp(cases.length, MANY.from, MANY.to) },
      // Any fault that keeps a node from its work looks like this.
      caveats: { nonspecific: true },
    },
  ];
}
