/** Orders the faults of a search: the mildest action first, the first points of each kind first, and then pairs. */

import { firstOfEach, maxBy } from '#common/collections';
import type { Action, Fault } from '#common/fault';
import { hitsProcess, KINDS } from '../faults/actions.ts';
import { canMatch } from '../faults/matcher.ts';
import type { Point } from './points.ts';

/** The points of a kind that are tried with every action before any later one. */
const FIRST_OF_KIND = 3;
/** The second round lasts this many times as long, to outlast leases and time-outs of a few seconds. */
const LONGER = 4;

interface Level {
  readonly actions: readonly Action[];
  /** How many of its faults share a run. */
  readonly perRun: number;
  readonly ms?: number;
}

export interface Candidate {
  readonly point: Point;
  readonly fault: Fault;
}

/** One candidate, or a pair that is tried together. */
export type Attempt = readonly Candidate[];

export interface Stage {
  /** The likeliest first. */
  readonly attempts: readonly Attempt[];
  readonly perRun: number;
}

export interface Planning {
  readonly actions: readonly Action[];
  /** The services that a fault can hit. */
  readonly services: ReadonlySet<string>;
  /** From 0 to 1. */
  random(): number;
}

export interface Stages {
  /** Each action at the first points of each kind. */
  readonly first: readonly Stage[];
  /** Pairs, and the other points. */
  readonly later: readonly Stage[];
  /** The first delays again, longer and in other company, for a failure that is known to exist. */
  readonly longer: readonly Stage[];
}

export function planStages(points: readonly Point[], planning: Planning): Stages {
  const levels = levelsOf(planning.actions);
  const singles = (level: Level, isEarly: boolean): Stage => {
    const chosen = points.filter(({ rank }) => rank < FIRST_OF_KIND === isEarly);
    return { attempts: candidatesOf(chosen, level, planning).map((one) => [one]), perRun: level.perRun };
  };
  const pairs = (milder: Level, harsher: Level): Stage => {
    const partners = candidatesOf(points, harsher, planning);
    const leading = points.filter(({ rank, weight }) => rank === 0 && weight >= 0);
    const attempts = candidatesOf(leading, milder, planning).flatMap((first) => {
      const second = partnerOf(first, partners);
      return second ? [[first, second]] : [];
    });
    return { attempts, perRun: Math.ceil(harsher.perRun / 2) };
  };
  // The harshest first, since delays have shared their runs all along. The mildest level is paired with itself.
  const paired = levels.flatMap((level, i) => levels.slice(0, i || 1).map((milder) => pairs(milder, level)));
  return {
    first: levels.map((level) => singles(level, true)),
    later: [...paired.reverse(), ...levels.map((level) => singles(level, false))],
    longer: levels.flatMap(({ ms, ...level }) => (ms ? singles({ ...level, ms: LONGER * ms }, true) : [])),
  };
}

/** From the mildest. The actions of one level share their runs. */
function levelsOf(actions: readonly Action[]): Level[] {
  return [...Map.groupBy(actions, (action) => KINDS[action].search.level)]
    .sort(([a], [b]) => a - b)
    .map(([, same]) => ({ ...KINDS[same[0] ?? 'hold'].search, actions: same }));
}

/** Divides a stage into runs. Two delays at one kind of point would often cancel each other, so they share none. */
export function runsOf({ attempts, perRun }: Stage): Attempt[][] {
  const runs: Attempt[][] = [];
  for (let left = attempts; left.length > 0;) {
    const run = firstOfEach(left, ([first]) => first?.point.kind).slice(0, perRun);
    runs.push(run);
    left = left.filter((attempt) => !run.includes(attempt));
  }
  return runs;
}

/**
 * A second fault matters while the system still makes up for the first. So it is the next one that the first does not
 * hold up, since another process sends its message, and if possible it hits the first one's sender.
 */
function partnerOf({ point: first }: Candidate, candidates: readonly Candidate[]): Candidate | undefined {
  const later = candidates
    .filter(({ point }) => point.event.number > first.event.number && point.weight >= 0)
    .sort((a, b) => a.point.event.number - b.point.event.number);
  return maxBy(later, ({ point: { event }, fault }) => {
    const victim = hitsProcess(fault.action) ? (fault.target ?? event.from) : event.to;
    return 2 * Number(event.from !== first.event.from) + Number(victim === first.event.from);
  });
}

function candidatesOf(points: readonly Point[], { actions, ms }: Level, planning: Planning): Candidate[] {
  const isService = (name: string): boolean => planning.services.has(name);
  return points
    .flatMap((point) =>
      actions.flatMap((action) =>
        KINDS[action].search.variantsAt(point.place).map((variant) => {
          const nth = point
            .matches()
            .filter((event) => canMatch({ action, ...point.selector, ...variant }, event, isService)).length;
          const fault = { action, ...(ms && { ms }), ...point.selector, ...(nth > 1 && { nth }), ...variant };
          return {
            point,
            fault,
            order: point.rank - point.weight + Number(variant.reply ?? 0) + 2 * planning.random(),
          };
        }),
      ),
    )
    .sort((a, b) => a.order - b.order);
}
