import type { Signal } from '../../../catalog/patterns/names.ts';
import { groupBy } from '../../../common/collections.ts';
import { AFTERMATH_MS, MIN_OUTAGE_MS, SAME_MOMENT_MS } from '../../read/time-scales.ts';
import type { Observation } from '../../records/observations/observation.ts';
import { TIMED_OUT } from '../../records/observations/signal-groups.ts';
import { lastOf, lineCount, type Spell, spellsOf } from '../../records/observations/spells.ts';
import { SYSTEMD } from '../../records/pass/programs.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import {
  type Candidate,
  citeAll,
  type Detector,
  type Features,
  type Occurrence,
  WEIGHT,
} from './detector.ts';

/** The fewest systemd restarts or probe kills that form a loop.  */
const MIN_UNIT_RESTARTS = 3;

/** What the logs of systemd and the kubelet report about the processes that they manage. */
export const supervisor: Detector = {
  id: 'supervisor',
  patterns: ['crash-loop', 'node-crash', 'process-pause'],
  detect(timeline) {
    const loops = restartLoops(timeline);
    return [
      ...loops,

      ...probeKills(timeline, loops),
      ...unitExits(timeline, loops),

      ...hungUnits(timeline),
    ];
  },
};

function spellsByNode(lines: readonly Observation[], gapMs: number): Spell[] {
  return [...groupBy(lines, ({ observer }) => observer).values()].flatMap((own) => spellsOf(own, gapMs));
}

/** The common fields of a candidate. It blames the observer, whose machine runs the unit. */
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

/** A unit that is restarted again and again. */
function restartLoops(timeline: ClusterTimeline): Candidate[] {
  const byUnit = timeline.observations
    .find(['crash-loop-noted'])
    .filter(({ program }) => program === SYSTEMD);
  return spellsByNode(byUnit, AFTERMATH_MS)
    .filter((spell) => lineCount(spell) >= MIN_UNIT_RESTARTS)
    .map((spell) => unitRestarts(timeline, spell));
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
