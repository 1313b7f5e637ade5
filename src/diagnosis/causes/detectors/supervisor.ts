import type { Signal } from '../../../catalog/patterns/names.ts';
import { groupBy } from '../../../common/collections.ts';
import { contains } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import {
  AFTERMATH_MS,
  LONG_TIMEOUT_MS,
  MAX_BACKOFF_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
} from '../../read/time-scales.ts';
import { isStatusReport, type Observation } from '../../records/observations/observation.ts';
import { TIMED_OUT } from '../../records/observations/signal-groups.ts';
import { endOf, lastOf, lineCount, type Spell, spellsOf } from '../../records/observations/spells.ts';
import { SYSTEMD } from '../../records/pass/programs.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import {
  type Candidate,
  cite,
  citeAll,
  type Detector,
  type EvidenceLine,
  type Features,
  type Occurrence,
  WEIGHT,
} from './detector.ts';

/** The fewest systemd restarts or probe kills that form a loop. A Kubernetes back-off already implies several. */
const MIN_UNIT_RESTARTS = 3;
/** A machine that was cordoned this long before it went away was taken down on purpose. */
const MAX_DRAIN_MS = 1_800_000;

/** What Kubernetes, Docker and systemd report about the processes and machines that they manage. */
export const supervisor: Detector = {
  id: 'supervisor',
  patterns: ['crash-loop', 'node-crash', 'memory-exhaustion', 'process-pause'],
  detect(timeline) {
    const loops = restartLoops(timeline);
    return [
      ...loops,
      ...containerExits(timeline, loops),
      ...probeKills(timeline, loops),
      ...unitExits(timeline, loops),
      ...unstartedPods(timeline),
      ...unreadyMachines(timeline),
      ...hungUnits(timeline),
    ];
  },
};

function statusReports({ observations }: ClusterTimeline, signals: readonly Signal[]): Observation[] {
  return observations.find(signals, { steady: true }).filter(isStatusReport);
}

function spellsByNode(lines: readonly Observation[], gapMs: number): Spell[] {
  return [...groupBy(lines, ({ observer }) => observer).values()].flatMap((own) => spellsOf(own, gapMs));
}

/** The common fields of a candidate. It blames the observer: a status report is filed under the node it describes. */
function about(spell: Spell, endMs: number | undefined): Occurrence & { features: Features } {
  const [first] = spell;
  const startMs = (spell.find(({ untimed }) => !untimed) ?? first).timeMs;
  return {
    culprits: [first.observer],
    affected: [],
    interval: { startMs, endMs },
    evidence: citeAll(spell, WEIGHT.key),
    features: {},
  };
}

/** When the node of a spell first logged a signal after it. */
function timeOfNext({ observations }: ClusterTimeline, spell: Spell, signal: Signal): number | undefined {
  const { observer, timeMs } = lastOf(spell);
  return observations
    .find([signal], { observer, fromMs: timeMs, steady: true })
    .find(({ untimed }) => !untimed)?.timeMs;
}

/** A container or a unit that is restarted again and again. */
function restartLoops(timeline: ClusterTimeline): Candidate[] {
  const byUnit = timeline.observations
    .find(['crash-loop-noted'])
    .filter(({ program }) => program === SYSTEMD);
  const units = spellsByNode(byUnit, AFTERMATH_MS)
    .filter((spell) => lineCount(spell) >= MIN_UNIT_RESTARTS)
    .map((spell) => unitRestarts(timeline, spell));
  const containers = spellsByNode(statusReports(timeline, ['crash-loop-noted']), MAX_BACKOFF_MS);
  return [...units, ...containers.map((spell) => backOff(timeline, spell))];
}

/** The crash loop for a spell of systemd restarts. The server's own lines show only why it exited, not how often. */
function unitRestarts(timeline: ClusterTimeline, spell: Spell): Candidate {
  const [{ observer, timeMs }] = spell;
  const lastRestart = lastOf(spell).timeMs;
  const errors = timeline.observations.find(['startup-failed', 'panic', 'crash-report'], {
    observer,
    fromMs: timeMs - MIN_OUTAGE_MS,
    toMs: lastRestart + MIN_OUTAGE_MS,
  });
  const common = about(spell, timeOfNext(timeline, spell, 'process-ready'));
  return {
    ...common,
    pattern: 'crash-loop',
    message: { id: 'unit-restarts', data: { lastRestart } },
    evidence: [...citeAll(errors, WEIGHT.cause), ...common.evidence],
  };
}

function backOff(timeline: ClusterTimeline, spell: Spell): Candidate {
  const common = about(spell, endOf(timeline, spell, MAX_BACKOFF_MS));
  const exits = timeline.observations
    .find(['crash-report', 'killed-by-probe', 'oom-killed'], {
      observer: spell[0].observer,
      steady: true,
    })
    .filter((line) => isStatusReport(line) && contains(common.interval, line.timeMs, MAX_BACKOFF_MS));
  const probe = exits.find(({ signal }) => signal === 'killed-by-probe');
  const oomKilled = exits.some(({ signal }) => signal === 'oom-killed');
  return {
    ...common,
    pattern: oomKilled ? 'memory-exhaustion' : 'crash-loop',
    message: { id: 'back-off', data: { byProbe: probe !== undefined } },
    interval: { ...common.interval, startMs: Math.min(common.interval.startMs, probe?.timeMs ?? Infinity) },
    evidence: [
      ...citeAll(exits, WEIGHT.cause),
      ...common.evidence,
      ...lastOutput(timeline, spell[0].observer, exits),
    ],
  };
}

/** A pod's last `first-lines` record, if it is untimed or near an exit. So short a log usually says why it exits. */
function lastOutput(
  { observations }: ClusterTimeline,
  pod: Node,
  exits: readonly Observation[],
): EvidenceLine[] {
  const last = observations
    .find(['first-lines'], { observer: pod })
    .findLast((line) => !isStatusReport(line));
  const isNearExit =
    last && (last.untimed || exits.some(({ timeMs }) => Math.abs(timeMs - last.timeMs) <= REACTION_MS));
  return isNearExit ? [cite(last, WEIGHT.cause)] : [];
}

/** A container that exited with an error or was restarted by its liveness probe, outside a loop. */
function containerExits(timeline: ClusterTimeline, loops: readonly Candidate[]): Candidate[] {
  const loopsOfNode = groupBy(loops, ({ culprits }) => culprits[0]);
  const exits = statusReports(timeline, ['crash-report', 'killed-by-probe']).filter(
    ({ observer, timeMs }) =>
      !loopsOfNode.get(observer)?.some(({ interval }) => contains(interval, timeMs, MAX_BACKOFF_MS)),
  );
  // Events and tables give rounded ages, so reports of one exit differ in time.
  return spellsByNode(exits, AFTERMATH_MS).map((spell) => ({
    ...about(spell, timeOfNext(timeline, spell, 'process-started')),
    pattern: 'node-crash',
    message: {
      id: 'reported-exit',
      data: { byProbe: spell.some(({ signal }) => signal === 'killed-by-probe') },
    },
  }));
}

/** Processes that a liveness probe ended, as the kubelet's own log says. */
function probeKills({ incarnations }: ClusterTimeline, loops: readonly Candidate[]): Candidate[] {
  return [...incarnations].flatMap(([node, own]): Candidate | [] => {
    const kills = own.flatMap(({ killedBy }) => killedBy ?? []);
    const killed = own.filter(({ killedBy }) => killedBy);
    if (kills[0] === undefined || loops.some(({ culprits }) => culprits.includes(node))) return [];
    const common = {
      culprits: [node],
      affected: [],
      interval: { startMs: kills[0].timeMs, endMs: killed.at(-1)?.next?.startMs },
      evidence: [
        ...citeAll(kills, WEIGHT.cause),
        ...citeAll(
          killed.flatMap(({ endLine }) => endLine ?? []),
          WEIGHT.supporting,
        ),
      ],
      features: {},
    };
    const data = { byProbe: true, kills: kills.length };
    return kills.length >= MIN_UNIT_RESTARTS
      ? { ...common, pattern: 'crash-loop', message: { id: 'probe-kills', data } }
      : { ...common, pattern: 'node-crash', message: { id: 'reported-exit', data } };
  });
}

/** A unit whose exit only systemd reports, because the server logged nothing before it. */
function unitExits(timeline: ClusterTimeline, loops: readonly Candidate[]): Candidate[] {
  const exits = timeline.observations
    .find(['process-exited', 'process-killed'])
    .filter(
      ({ program, observer, timeMs }) =>
        program === SYSTEMD &&
        timeMs <= (timeline.activity.get(observer)?.firstMs ?? 0) &&
        !loops.some(({ culprits }) => culprits.includes(observer)),
    );
  return spellsByNode(exits, AFTERMATH_MS).map((spell) => ({
    ...about(spell, timeOfNext(timeline, spell, 'process-started')),
    pattern: 'node-crash',
    message: { id: 'reported-exit' },
  }));
}

/** A pod that Kubernetes cannot schedule or start (no room, image, secret or volume), and that has not run since. */
function unstartedPods(timeline: ClusterTimeline): Candidate[] {
  return spellsByNode(statusReports(timeline, ['startup-failed', 'pod-unplaced']), MAX_BACKOFF_MS).flatMap(
    (spell) => {
      const { observer, timeMs, signal } = lastOf(spell);
      const hasRun =
        timeOfNext(timeline, spell, 'process-started') !== undefined ||
        (timeline.activity.get(observer)?.lastMs ?? 0) > timeMs;
      // A status without a timestamp describes the present.
      if (hasRun && spell.every(({ untimed }) => !untimed)) return [];
      const id = signal === 'pod-unplaced' ? 'unscheduled' : 'unstarted';
      return { ...about(spell, undefined), pattern: 'crash-loop', message: { id } };
    },
  );
}

/** A machine that Kubernetes marks as not ready, unless it was drained or its kubelet was just starting. */
function unreadyMachines(timeline: ClusterTimeline): Candidate[] {
  return spellsByNode(statusReports(timeline, ['node-not-ready']), 2 * AFTERMATH_MS).flatMap((spell) => {
    const [{ observer, timeMs }] = spell;
    const readyMs = timeOfNext(timeline, [spell[0]], 'peer-reachable');
    const wasDrained = timeline.observations.has(['node-cordoned'], {
      observer,
      fromMs: timeMs - MAX_DRAIN_MS,
      toMs: timeMs,
    });
    if (wasDrained || (readyMs ?? Infinity) - timeMs < LONG_TIMEOUT_MS) return [];
    return {
      ...about(spell, readyMs),
      pattern: 'node-crash',
      message: { id: 'not-ready' },
      onset: { earliestMs: undefined, latestMs: timeMs },
      caveats: { ambiguous: true },
    };
  });
}

/** A unit that systemd killed because it did not stop or missed its watchdog. A large server may just stop slowly. */
function hungUnits({ observations }: ClusterTimeline): Candidate[] {
  return spellsByNode(observations.find(['unit-hung']), AFTERMATH_MS).map((spell) => {
    const [{ observer, timeMs }] = spell;
    const endMs = lastOf(spell).timeMs;
    const timeouts = observations.find(TIMED_OUT, {
      subject: observer,
      fromMs: timeMs - 2 * AFTERMATH_MS,
      toMs: endMs + SAME_MOMENT_MS,
    });
    const common = about(spell, endMs);
    return {
      ...common,
      pattern: 'process-pause',
      message: { id: 'unit-hung' },
      affected: timeouts.map((line) => line.observer),
      interval: { startMs: Math.min(timeMs, timeouts[0]?.timeMs ?? timeMs), endMs },
      evidence: [...common.evidence, ...citeAll(timeouts, WEIGHT.supporting)],
      features: { callersTimedOut: timeouts.length > 0 },
    };
  });
}
