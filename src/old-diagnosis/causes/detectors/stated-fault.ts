import type { Feature, FindingKind, Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy } from '../../../common/collections.ts';
import { contains } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import { isInMaintenance, type MaintenanceWindow } from '../../lifecycle/maintenance.ts';
import {
  MAX_BACKOFF_MS,
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  SAME_MOMENT_MS,
  SUSTAINED_MS,
  TIMEOUT_MS,
} from '../../read/time-scales.ts';
import { isAfter, type Observation } from '../../records/observations/observation.ts';
import { endsOf, isError, isInfo } from '../../records/observations/observed.ts';
import {
  durationOf,
  endOf,
  lastOf,
  lineCount,
  rangeOf,
  type Spell,
  spellsOf,
} from '../../records/observations/spells.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import {
  type Candidate,
  type Claim,
  cite,
  type EvidenceLine,
  type Features,
  type MessageData,
  ramp,
  WEIGHT,
} from './detector.ts';
import { originsOf } from './error-origin.ts';

/**
 * A fault that log lines name outright, such as a full disk or a rejected password.
 *
 * Its finding in the pattern's YAML needs a weight for each of `CommonFeatures`. Messages can use `<count>` (lines),
 * `<observers>` (who logged them) and `<longest:duration>` (the longest duration that they report).
 */
export type StatedFault<Kind = FindingKind> = Kind extends FindingKind
  ? FaultLines & {
      readonly pattern: Kind['pattern'];
      /** A key under `findings` in the pattern's YAML. */
      readonly message: Kind['message'];
    } & OwnFeatures<Exclude<Kind['feature'], keyof CommonFeatures>>
  : never;

/** Features in addition to the common ones. They are required if the finding weighs any. */
type OwnFeatures<Own extends Feature> = [Own] extends [never]
  ? { readonly features?: OfSpell<Features> }
  : { readonly features: OfSpell<Features<Own>> };

/** Computes a value from a spell. `endMs` is the end of the fault; undefined while it lasts. */
type OfSpell<Result> = (stated: StatedSpell, timeline: ClusterTimeline, endMs: number | undefined) => Result;

/** How the lines of a stated fault are found and read. */
export interface FaultLines {
  readonly signals: readonly Signal[];
  /** Signals that show that it is over. */
  readonly recovery?: readonly Signal[];
  /**
   * Which node a line blames. `observer`: its writer. `subject`: the node that it names, or else the observer.
   * `origin`: the observer, unless it only relays an error of another node (see `originsOf`).
   */
  readonly culprit: 'observer' | 'subject' | 'origin' | CulpritOf;
  /** A spell with fewer lines is not proposed, unless the logs are only a short excerpt. Default: 1. */
  readonly minLines?: number;
  /** The quiet time that separates two spells. Default: `QUIET_GAP_MS`. */
  readonly gapMs?: number;
  /** Whether a line counts. Default: all do. */
  accepts?(observation: Observation, timeline: ClusterTimeline): boolean;
  /** Message data in addition to the common ones. */
  readonly data?: OfSpell<MessageData>;
}

/** The node that a line blames; undefined if the logs do not show it. */
type CulpritOf = (observation: Observation, timeline: ClusterTimeline) => Node | undefined;

/** The lines of one occurrence of a fault, and the node that they blame. */
export interface StatedSpell {
  readonly spell: Spell;
  readonly culprit: Node | undefined;
}

/** The features of every stated fault. */
export type CommonFeatures = {
  /** 0 for the fewest lines that count, 1 for ten times as many. */
  readonly repeats: number;
  /** 0 for a moment, 1 for `QUIET_GAP_MS` or longer. */
  readonly sustained: number;
  readonly severalObservers: boolean;
  /** A line is an error or fatal. */
  readonly errorLevel: boolean;
  /** All lines are at info level or below. */
  readonly infoOnly: boolean;
  /** The share of lines written while the observer or the node that it names was starting or stopped on purpose. */
  readonly duringMaintenance: number;
};

const WARNINGS: readonly Signal[] = ['near-limit', 'certificate-expiring'];
const MANY_LINES_FACTOR = 10;
/** The size limits of an excerpt, and its least value of `repeats`, since so small a log cannot show repeats. */
const EXCERPT = { nodes: 2, records: 30, lines: 300, repeats: 0.5 };
/** A spell of this many lines over `SUSTAINED_MS` has a confirmed end: a lasting fault would have been logged again. */
const STEADY_LINES = 5;

/** One candidate for each spell and culprit. Steady lines are included. */
export function statedFaults(timeline: ClusterTimeline, fault: StatedFault): Candidate[] {
  return statedSpells(timeline, fault).map((stated) => statedCandidate(timeline, fault, stated));
}

/** The spells of a fault by culprit, for a detector that filters or regroups them before `statedCandidate`. */
export function statedSpells(timeline: ClusterTimeline, fault: FaultLines): StatedSpell[] {
  const { signals, gapMs = QUIET_GAP_MS, minLines = 1 } = fault;
  const lines = timeline.observations
    .find(signals, { steady: true })
    .filter((line) => fault.accepts?.(line, timeline) ?? true);
  if (lines.length === 0) return [];
  const neededLines = isExcerpt(timeline) ? 1 : minLines;
  return [...groupBy(lines, blameOf(fault, lines, timeline))].flatMap(([culprit, blaming]) =>
    spellsOf(blaming, gapMs)
      .filter((spell) => lineCount(spell) >= neededLines)
      .map((spell) => ({ spell, culprit })),
  );
}

/** The candidate for one spell of a stated fault. */
export function statedCandidate(
  timeline: ClusterTimeline,
  fault: StatedFault,
  stated: StatedSpell,
): Candidate {
  const { spell, culprit } = stated;
  const observers = distinct(spell.map(({ observer }) => observer));
  const { endMs, isConfirmed, line } = endOfFault(timeline, fault, stated);
  const longest = spell.reduce((most, { attrs }) => Math.max(most, attrs.ms ?? 0), 0) || undefined;
  // `StatedFault` has checked that these three fit. The compiler cannot follow that they come from the same fault.
  const claim = {
    pattern: fault.pattern,
    message: {
      id: fault.message,
      data: { count: lineCount(spell), observers, longest, ...fault.data?.(stated, timeline, endMs) },
    },
    features: {
      ...commonFeatures(timeline, spell, fault.minLines),
      ...fault.features?.(stated, timeline, endMs),
    },
  } as Claim;
  return {
    ...claim,
    culprits: culprit ? [culprit] : [],
    affected: distinct(
      observers,
      spell.flatMap(({ subjects }) => subjects.slice(0, 1)),
    ),
    interval: { startMs: (spell.find(({ untimed }) => !untimed) ?? spell[0]).timeMs, endMs },
    evidence: [...citeSpell(stated), ...(line ? [cite(line, WEIGHT.supporting, 'recovery')] : [])],
    caveats: { endUnconfirmed: endMs !== undefined && !isConfirmed, isRisk: isRisk(stated, timeline) },
  };
}

/** The common features of some lines, of which at least `minLines` are needed. */
export function commonFeatures(timeline: ClusterTimeline, spell: Spell, minLines = 1): CommonFeatures {
  return {
    repeats: Math.max(
      ramp(lineCount(spell), minLines, minLines * MANY_LINES_FACTOR),
      isExcerpt(timeline) ? EXCERPT.repeats : 0,
    ),
    sustained: ramp(durationOf(spell), SAME_MOMENT_MS, QUIET_GAP_MS),
    severalObservers: spell.some(({ observer }) => observer !== spell[0].observer),
    errorLevel: spell.some(isError),
    infoOnly: spell.every(isInfo),
    duringMaintenance: shareInMaintenance(spell, timeline),
  };
}

/** Whether the culprit's process ended without a graceful shutdown during a spell or right after it. */
export function exitsDuring({ spell, culprit }: StatedSpell, { downtime }: ClusterTimeline): boolean {
  const period = { startMs: spell[0].timeMs - SAME_MOMENT_MS, endMs: lastOf(spell).timeMs + TIMEOUT_MS };
  return downtime.some(
    ({ kind, node, startMs }) => kind === 'exit' && node === culprit && contains(period, startMs),
  );
}

/**
 * The share of a spell's lines during maintenance, where a restart counts only if the spell is short. It replaces
 * `duringMaintenance` for a fault that often comes with a restart, such as a wrong setting.
 */
export function transientInMaintenance(spell: Spell, timeline: ClusterTimeline): number {
  if (durationOf(spell) <= TIMEOUT_MS) return shareInMaintenance(spell, timeline);
  return shareInMaintenance(spell, timeline, ['startup']);
}

function shareInMaintenance(
  spell: Spell,
  { maintenance }: ClusterTimeline,
  kinds?: readonly MaintenanceWindow['kind'][],
): number {
  const expected = spell.filter((line) =>
    endsOf(line).some((node) => isInMaintenance(maintenance, node, line.timeMs, kinds)),
  );
  return expected.length / spell.length;
}

/** Whether the logs are only a few records, such as a pasted error. */
export function isExcerpt({ nodes, activity, observations }: ClusterTimeline): boolean {
  if (nodes.length > EXCERPT.nodes) return false;
  let records = 0;
  for (const log of activity.values()) records += log.count(log.firstMs, log.lastMs + SAME_MOMENT_MS);
  // Records without timestamps are not counted in the activity.
  return records <= EXCERPT.records && observations.all.every(({ line }) => line <= EXCERPT.lines);
}

/** Whether every line only warns of a fault to come, and the culprit kept running. */
function isRisk(stated: StatedSpell, timeline: ClusterTimeline): boolean {
  const warnings = timeline.observations.find(WARNINGS, { ...rangeOf(stated.spell), steady: true });
  const templates = new Set(warnings.map(({ templateId }) => templateId));
  return stated.spell.every(({ templateId }) => templates.has(templateId)) && !exitsDuring(stated, timeline);
}

function blameOf(
  { culprit }: FaultLines,
  lines: readonly Observation[],
  timeline: ClusterTimeline,
): (line: Observation) => Node | undefined {
  if (culprit === 'observer') return ({ observer }) => observer;
  if (culprit === 'subject') return ({ subjects, observer }) => subjects[0] ?? observer;
  if (culprit !== 'origin') return (line) => culprit(line, timeline);
  const origins = originsOf(lines, timeline);
  return (line) => origins.get(line);
}

/** Quotes the first line of each template and observer. The culprit's own lines come first. */
function citeSpell({ spell, culprit }: StatedSpell): EvidenceLine[] {
  const firsts = groupBy(spell, ({ observer, templateId }) => `${observer.name} ${templateId}`);
  return [...firsts.values()].flatMap((lines) =>
    lines.map((line, i) => {
      if (i > 0) return cite(line, WEIGHT.context);
      return cite(line, line.observer === culprit ? WEIGHT.cause : WEIGHT.key);
    }),
  );
}

interface FaultEnd {
  readonly endMs: number | undefined;
  readonly isConfirmed: boolean;
  readonly line?: Observation;
}

/** When a fault ended: at a recovery line, at the restart of a culprit that exited, or else at its last line. */
function endOfFault(timeline: ClusterTimeline, fault: FaultLines, stated: StatedSpell): FaultEnd {
  const { spell, culprit } = stated;
  const last = lastOf(spell);
  const line = recoveryOf(timeline, fault, stated);
  if (line) return { endMs: line.timeMs, isConfirmed: true, line };
  const exited = (culprit && timeline.incarnations.get(culprit))?.findLast(
    ({ ending, startMs, endMs }) =>
      ending !== 'running' && startMs <= last.timeMs && Math.abs(endMs - last.timeMs) <= TIMEOUT_MS,
  );
  if (exited) return { endMs: exited.next && Math.max(last.timeMs, exited.next.startMs), isConfirmed: true };
  const wasSteady = spell.length >= STEADY_LINES && durationOf(spell) >= SUSTAINED_MS;
  return { endMs: endOf(timeline, spell), isConfirmed: wasSteady };
}

/** The first recovery line from or about the culprit after a spell, unless the fault comes back before it. */
function recoveryOf(
  { observations }: ClusterTimeline,
  { recovery = [], signals }: FaultLines,
  { spell, culprit }: StatedSpell,
): Observation | undefined {
  if (recovery.length === 0 || culprit === undefined) return undefined;
  const last = lastOf(spell);
  const isOfCulprit = ({ observer, subjects }: Observation): boolean =>
    observer === culprit || subjects.includes(culprit);
  const line = observations
    .find(recovery, { fromMs: last.timeMs, toMs: last.timeMs + MAX_BACKOFF_MS })
    .find((one) => !one.untimed && isAfter(one, last) && isOfCulprit(one));
  const between = { fromMs: last.timeMs + MIN_OUTAGE_MS, toMs: line?.timeMs };
  return line && !observations.find(signals, between).some(isOfCulprit) ? line : undefined;
}
