import type { Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy, maxBy } from '../../../common/collections.ts';
import { type Interval, overlap } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import { reportedMs } from '../../lifecycle/downtime.ts';
import type { Excerpt } from '../../read/excerpt.ts';
import { factsOf } from '../../read/fact.ts';
import {
  AFTERMATH_MS,
  CLOCK_TOLERANCE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  TIMEOUT_MS,
} from '../../read/time-scales.ts';
import type { WrongClock } from '../../records/nodes/evidence.ts';
import type { Observation } from '../../records/observations/observation.ts';
import { endsOf } from '../../records/observations/observed.ts';
import { endOf, spellsOf } from '../../records/observations/spells.ts';
import type { ClusterTimeline, FactOf } from '../timeline/timeline.ts';
import { type Candidate, cite, citeAll, citeLine, type Detector, ramp, WEIGHT } from './detector.ts';

/** A wrong clock: timestamps that jump, offsets between nodes, or software that reports a difference. */
export const clockSkew: Detector = {
  id: 'clock-skew',
  patterns: ['clock-skew'],
  detect: (timeline) => {
    const steps = stepsOf(timeline);
    return [
      ...[...steps].flatMap(([node, own]) => steppedClock(timeline, node, own)),
      ...timeline.wrongClocks.map((clock) => constantOffset(timeline, clock)),
      ...reportedDifferences(timeline, new Set(steps.keys())),
    ];
  },
};

/** A jump in a node's timestamps: `startMs` is the time before it and `endMs` the time after it. */
type Step = Pick<FactOf<'time-backwards'>, 'node' | 'startMs' | 'endMs' | 'jumpMs' | 'excerpts'>;

/** A file with this many steps back has its records out of order, and shows no clock step. */
const MAX_STEPS_BACK = 3;
/** The most lines between a jump back and a jump forward that are taken as records written late. */
const MAX_LATE_LINES = 5;
/** What a process logs when it notices that its clock has changed. */
const STEP_NOTICED: readonly Signal[] = ['time-jump', 'clock-set-back', 'pause-noted'];
/** Two durations are the same if they differ by at most this share. */
const SAME_AMOUNT = 0.25;

/** The jumps of each node whose timestamps go back, except for nodes that write their records out of order. */
function stepsOf(timeline: ClusterTimeline): Map<Node, Step[]> {
  const back = factsOf(timeline, 'time-backwards');
  const known = new Set(back.map(({ node }) => node));
  const noticed = timeline.observations
    .find(STEP_NOTICED)
    .flatMap((line) => (known.has(line.observer) ? [] : noticedStep(line)));
  const steps = [...back, ...noticed, ...factsOf(timeline, 'time-forwards')].filter(
    ({ node, jumpMs }) => Math.abs(jumpMs) >= (node.datesByRequest ? AFTERMATH_MS : CLOCK_TOLERANCE_MS),
  );
  return new Map([...groupBy(steps, ({ node }) => node)].filter(([, own]) => isSteppedBack(own)));
}

/** The step back at a record that reports a clock change. None if it has a duration: it may be dated at its start. */
function noticedStep(line: Observation): Step[] {
  const { observer: node, previous, timeMs: endMs, untimed } = line;
  const startMs = previous?.timeMs;
  if (previous === undefined || startMs === undefined || untimed || reportedMs(line) !== undefined) return [];
  return endMs < startMs
    ? [{ node, startMs, endMs, jumpMs: endMs - startMs, excerpts: [previous, line] }]
    : [];
}

function isSteppedBack(steps: readonly Step[]): boolean {
  const back = steps.filter(({ jumpMs }) => jumpMs < 0);
  const isUndoneAtOnce = (step: Step): boolean => steps.some((forward) => undoesAtOnce(forward, step));
  const byFile = groupBy(back, ({ excerpts }) => excerpts[0]?.file);
  return [...byFile.values()].some((own) => own.length < MAX_STEPS_BACK && !own.every(isUndoneAtOnce));
}

/** Whether a jump forward follows a jump back so soon, in time or in lines, that records were only written late. */
function undoesAtOnce(forward: Step, back: Step): boolean {
  const lines = Math.abs((forward.excerpts[1]?.line ?? 0) - (back.excerpts[1]?.line ?? 0));
  return (
    forward.jumpMs > 0 &&
    forward.startMs >= back.endMs &&
    forward.startMs - back.endMs < REACTION_MS &&
    (lines <= MAX_LATE_LINES || forward.endMs - back.startMs < TIMEOUT_MS)
  );
}

/** A clock that jumped, and perhaps jumped back. Its interval is in true time, taken from outside the two jumps. */
function steppedClock(timeline: ClusterTimeline, node: Node, steps: readonly Step[]): Candidate[] {
  // Each file of a node shows the same step; the one that was written last before it dates it best.
  const firstInFile = [...groupBy(steps, ({ excerpts }) => excerpts[0]?.file).values()].flatMap(
    (own) => own.find(({ jumpMs }) => jumpMs < 0) ?? [],
  );
  const back = maxBy(firstInFile, ({ startMs }) => startMs);
  if (back === undefined) return [];
  const forward = steps.find(
    ({ jumpMs, excerpts }) => jumpMs > 0 && excerpts[0]?.file === back.excerpts[0]?.file,
  );
  const lineOf = ({ excerpts }: Step): number => excerpts[0]?.line ?? 0;
  const wasAhead = forward !== undefined && lineOf(forward) < lineOf(back);
  const [first, second] = wasAhead ? [forward, back] : [back, forward];
  const reports = timeline.observations.find(['clock-difference', 'time-jump', 'clock-set-back'], {
    observer: node,
  });
  // Logs that were joined into one file each begin at about the same time.
  const firstMs = timeline.activity.get(node)?.firstMs ?? back.endMs;
  const startsOver =
    back.endMs - firstMs > SAME_MOMENT_MS && isSameAmount(-back.jumpMs, back.startMs - firstMs);
  if (startsOver && !forward && reports.length === 0) return [];
  const offsetMs = forward ? (forward.jumpMs - back.jumpMs) / 2 : -back.jumpMs;
  return [
    {
      pattern: 'clock-skew',
      message: { id: 'stepped', data: { offsetMs, wasAhead } },
      culprits: [node],
      affected: [],
      interval: { startMs: first.startMs, endMs: second && Math.max(first.startMs, second.endMs) },
      evidence: [
        ...citeStep(first),
        ...(second ? citeStep(second) : []),
        ...citeAll(reports, WEIGHT.supporting),
      ],
      features: {
        large: ramp(offsetMs, CLOCK_TOLERANCE_MS, AFTERMATH_MS),
        corrected: second !== undefined,
        reported: reports.length > 0,
      },
    },
  ];
}

function citeStep({ node, jumpMs, excerpts }: Step): Candidate['evidence'] {
  const [before, after]: readonly (Excerpt | undefined)[] = excerpts;
  return [
    ...citeLine(before, node, WEIGHT.key, 'before-jump'),
    ...citeLine(after, node, WEIGHT.cause, jumpMs < 0 ? 'jumped-back' : 'jumped-forward'),
  ];
}

/** The candidate for a clock that is wrong throughout the logs. Its lines are marked steady, which makes it chronic. */
function constantOffset({ startMs }: ClusterTimeline, { node, aheadMs, moments }: WrongClock): Candidate {
  return {
    pattern: 'clock-skew',
    message: {
      id: 'constant',
      data: { offsetMs: Math.abs(aheadMs), isAhead: aheadMs > 0, events: moments.length },
    },
    culprits: [node],
    affected: moments.map(({ one }) => one.observer),
    interval: { startMs, endMs: undefined },
    evidence: moments.flatMap(({ one, other }) => [
      cite({ ...other, isSteady: true }, WEIGHT.key),
      cite({ ...one, isSteady: true }, WEIGHT.supporting),
    ]),
    features: {},
  };
}

/** Candidates for the clock differences that software reports, except from nodes whose own clock jumped. */
function reportedDifferences(timeline: ClusterTimeline, stepped: ReadonlySet<Node>): Candidate[] {
  const reports = timeline.observations
    .find(['clock-difference', 'clock-set-back'], { steady: true })
    .filter(({ observer }) => !stepped.has(observer));
  return spellsOf(reports, AFTERMATH_MS).flatMap((spell) => {
    const suspects = suspectsOf(spell);
    return [...groupBy(spell, (line) => suspects.get(line) ?? line.observer)].map(
      ([node, lines]): Candidate => {
        const interval = { startMs: lines[0]?.timeMs ?? 0, endMs: endOf(timeline, lines) };
        const offsetMs = lines.map(reportedMs).find((ms) => ms !== undefined);
        const accused = distinct(lines.flatMap(({ subjects }) => subjects)).filter((other) => other !== node);
        return {
          pattern: 'clock-skew',
          message: { id: 'reported', data: { offsetMs, accused: accused.length > 1 ? accused : undefined } },
          culprits: [node],
          affected: lines.map(({ observer }) => observer),
          interval,
          evidence: citeAll(lines, WEIGHT.key),
          features: {
            repeated: ramp(lines.length, 1, 6),
            specific: offsetMs !== undefined || lines.some(({ subjects }) => subjects.length > 0),
            delayed: [lines[0], lines.at(-1)].every(
              (line) => line !== undefined && wasDelayed(timeline, line),
            ),
            widespread: new Set(suspects.values()).size > 2,
            otherStepped: stepped.size > 0 && !stepped.has(node),
          },
        };
      },
    );
  });
}

/** Whose clock each report shows to be wrong. A node that finds all its peers off by the same amount is itself off. */
function suspectsOf(reports: readonly Observation[]): Map<Observation, Node> {
  const suspects = new Map<Observation, Node>();
  for (const [observer, own] of groupBy(reports, (line) => line.observer)) {
    const [named = observer, ...others] = distinct(own.flatMap(({ subjects }) => subjects.slice(0, 1)));
    const amounts = own.flatMap((line) => reportedMs(line) ?? []);
    const isOwnClock = others.length > 0 && amounts.every((ms) => isSameAmount(ms, amounts[0] ?? ms));
    const unnamed = others.length === 0 ? named : observer;
    for (const line of own) suspects.set(line, isOwnClock ? observer : (line.subjects[0] ?? unnamed));
  }
  return suspects;
}

/** Whether either node was paused or unreachable while a message was in transit, which explains its old timestamp. */
function wasDelayed({ downtime, outages }: ClusterTimeline, line: Observation): boolean {
  const ends = endsOf(line);
  const transit: Interval = {
    startMs: line.timeMs - (reportedMs(line) ?? 0) - TIMEOUT_MS,
    endMs: line.timeMs,
  };
  return (
    downtime.some((down) => down.kind === 'silence' && ends.includes(down.node) && overlap(down, transit)) ||
    outages.some(
      (outage) =>
        overlap(outage, transit) &&
        outage.losses.some(({ observer, subject }) => ends.includes(observer) && ends.includes(subject)),
    )
  );
}

function isSameAmount(aMs: number, bMs: number): boolean {
  return Math.abs(aMs - bMs) <= SAME_AMOUNT * Math.max(aMs, bMs);
}
