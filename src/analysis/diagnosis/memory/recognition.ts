/**
 * Extracts what identifies an analysis, so that it can be stored in a memory (a note on a past investigation)
 * or compared with one. The result holds fingerprints: weighted templates of the incident's log lines,
 * without times, ids or host names. A kind is a group of similar records, and a change says how a kind
 * behaves over time. A complaint is a warning or worse, and an episode is complaints that begin together.
 */

import { isTypicalEffect } from '#catalog/signals/effects';
import { distinct, firstOfEach } from '#common/collections';
import { overlap, type Period } from '#common/interval';
import {
  constantWords,
  type Fingerprint,
  type IncidentPlace,
  type LineRole,
  MAX_INCIDENT_LINES,
  MAX_NODES,
  MAX_OTHER_ERRORS,
  type Recognition,
  type RecordFinder,
  withoutPorts,
} from '#formats/logs/templates/fingerprint';
import { WILDCARD } from '#formats/logs/templates/message-form';
import { workloadOf } from '#telemetry/system/names';
import { quoteRecord } from '#telemetry/table/quote-record';
import { findRecords, searchedText } from '../../query/find-records.ts';
import type { Measurement } from '../../requests/difference.ts';
import type { FindingRow } from '../answer-schema.ts';
import { type Change, firstRow, isBackground, isComplaint, isError } from '../changes/change.ts';
import { isLastingRise, isMeasure, type Shift } from '../changes/shifts.ts';
import type { Stop } from '../changes/stops.ts';
import type { Downtime } from '../facts/cluster/downtimes.ts';
import type { Anomaly } from '../facts/work/anomaly.ts';
import { factsOf } from '../observed.ts';
import type { Judged } from '../problems/judge.ts';
import { partsOf } from '../problems/problem.ts';
import { TRACED_FACT_TYPES } from '../problems/suspects.ts';
import { COMPLAINT } from '../run/error-score.ts';
import { isPhase } from '../run/observations.ts';
import { failedCommands } from '../run/recordings.ts';
import type { KindLog, Run } from '../run/run.ts';
import { codesOfChanges } from './change-codes.ts';
import { allTemplates, detailOf, nodeDigest, usualTemplates } from './templates.ts';

type FingerprintLine = Fingerprint['incident'][number];

/**
 * Besides the incident, two other episodes of errors are fingerprinted, since a memory may be about one of
 * them.
 */
const OTHER_EPISODES = 2;
const MAX_CHANGES = 200;
/** The most complaints whose text is looked for in memories. */
const MAX_QUOTED = 8;
const MAX_LINE_CHARS = 240;
const MAX_RECORD_CHARS = 4_000;
/** An input of at most this many records does not show what is routine. */
const MAX_EXCERPT_RECORDS = 30;
/** Stored fingerprints have the same scale. A complaint weighs about its error score. */
const WEIGHT = { ordinary: 0.5, measure: 1, node: 1.3, rise: 2, brokenWork: 3, max: 4 };
/** The role of the lines of objects and dumps, which have no kind. */
const NO_ROLE: LineRole = { isComplaint: false, isEffect: false };
const NAME = /[\p{L}\p{N}][\p{L}\p{N}_.-]{0,200}/gu;

/** The words that stored fingerprints have for these facts. */
const NODE_EVENTS: Record<Downtime['type'], string> = {
  end: 'exited',
  exits: 'exited',
  loop: 'restarted',
  silence: 'silent',
};
const DEVIATIONS: Partial<Record<Anomaly['type'], string>> = { repeated: 'twice', looping: 'repeating' };

interface RecognitionOptions {
  /**
   * Whether the result will be compared with memories. Only that needs the many records and codes of lines
   * outside the incidents.
   */
  readonly isCompared?: boolean;
  /** Given for the earlier run of a verification: the changes of the later run. */
  readonly remaining?: readonly Change[];
}

export function recognitionOf(
  observed: Judged,
  findings: readonly FindingRow[],
  { isCompared = true, remaining }: RecognitionOptions = {},
): Recognition {
  const { run, incident, episodes, changes, shifts, stops } = observed;
  const mask = hostMask(run);
  const withCodes = codeReader(observed);
  const tidy = (lines: readonly FingerprintLine[], limit: number, readsCodes = true): FingerprintLine[] =>
    firstOfEach(
      lines
        .toSorted((a, b) => b.weight - a.weight)
        .slice(0, MAX_CHANGES)
        .map((line) => ({ line, template: mask(line.template) }))
        .filter(({ template }) => constantWords(template).length > 1),
      ({ line, template }) => `${line.change} ${constantWords(template)}`,
    )
      .slice(0, limit)
      .map(({ line, template }) => ({ ...withCodes(line, readsCodes), template }));

  const chief = incident?.episode;
  const others = episodes
    .filter(({ lead }) => isError(lead) && !chief?.changes.includes(lead))
    .slice(0, OTHER_EPISODES);
  const roots = findings.filter(({ role }) => role === 'root-cause');
  // If no error began at some time, a failed run is told by the errors that it has throughout.
  const hasFailed = remaining !== undefined || failedCommands(run).length > 0;
  const standing = chief?.changes.some(isError) ? [] : standingErrors(changes, hasFailed, remaining ?? []);
  const told = distinct(chief?.changes ?? [], hasFailed && !isKnownByOthers(observed) ? standing : []);
  const around = [...told.map(lineOfChange), ...contextLines(observed)];
  const workLines = [...linesOfWork(observed), ...around];
  // Earlier releases labeled broken work with the pattern of its finding.
  const relabeled = roots[0] ? linesOfWork(observed, roots[0].pattern) : [];
  const incidents = [
    workLines,
    ...(relabeled.length > 0 ? [[...relabeled, ...around]] : []),
    ...others.map((episode) => episode.changes.map(lineOfChange)),
    ...(standing.length > 0 ? [standing.map(lineOfChange)] : []),
  ].map((lines) => tidy(lines, MAX_INCIDENT_LINES));
  const moved = [
    // Stored fingerprints may have lines of start-up and teardown, whose absence would count against them.
    ...changes.filter((change) => !isBackground(change) || isPhase(change.behavior)).map(lineOfChange),
    ...shifts.map(lineOfShift),
    ...stops.map(lineOfStop),
  ];
  const quoted = [chief ?? [], others]
    .flat()
    .flatMap((episode) =>
      distinct([episode.lead], episode.changes.filter(isError), episode.changes).slice(0, MAX_QUOTED),
    );
  const notable = isCompared ? changes.filter((change) => isNotable(run, change)) : [];
  const rows = distinct([...quoted, ...notable.toSorted(byErrorScore)].map(firstRow)).slice(0, MAX_CHANGES);
  const untold = changes.filter(
    (change) => isError(change) && isNotable(run, change) && !told.includes(change),
  );
  return {
    incidents,
    changes: [...incidents.flat(), ...tidy(moved, MAX_CHANGES, isCompared)],
    causes: roots.flatMap(({ confirmed, pattern }) => (confirmed ? pattern : [])),
    place: placeOf(observed, findings),
    isKnownByPlace: isKnownByPlace(observed),
    system: usualTemplates(run).map(mask),
    nodes: distinct(run.nodes.map(nodeDigest)).slice(0, MAX_NODES),
    templates: allTemplates(run).map((template) => template.slice(0, MAX_LINE_CHARS)),
    errors: quoted.map((change) => quoteRecord(run.access.reader.event(firstRow(change)))),
    otherErrors: tidy(untold.map(lineOfChange), MAX_OTHER_ERRORS, false).map(({ template }) => template),
    lines: [...rows.map((row) => recordAt(run, row)), ...citedRecords(run, roots[0])],
  };
}

/** Looks for the stored lines of memories. What was not read may have any of them. */
export function recordFinder(run: Run): RecordFinder {
  return async (wanted) =>
    (await findRecords(run.access, wanted)).map((found) => {
      if (typeof found === 'number') return roleOf(run, found);
      return found === 'state' ? NO_ROLE : run.isWhole ? found : 'unknown';
    });
}

function roleOf(run: Run, row: number): LineRole {
  if (!run.rowsByForm[run.table.form[row] ?? 0]?.includes(row)) return NO_ROLE;
  const isComplaint = run.kindOf(row).errorScore >= COMPLAINT;
  return { isComplaint, isEffect: isTypicalEffect(run.signals.of(row)) };
}

function recordAt(run: Run, row: number): Recognition['lines'][number] {
  return { ...roleOf(run, row), text: searchedText(run.access, row).slice(0, MAX_RECORD_CHARS) };
}

/** An error that is logged all along, or any line of a short paste, is no change and may still be what a memory cites. */
function isNotable(run: Run, change: Change): boolean {
  if (change.behavior === 'usual' || isPhase(change.behavior) || change.log.expectedBy) return false;
  return !isBackground(change) || isError(change) || run.rows.length <= MAX_EXCERPT_RECORDS;
}

function byErrorScore(a: Change, b: Change): number {
  return b.log.errorScore - a.log.errorScore || a.rows.length - b.rows.length;
}

/** What a memory keeps of a verification: the problem of the earlier run, unless the later one still has an incident. */
export function recognitionOfEarlier(
  earlier: Judged,
  findings: readonly FindingRow[],
  later: Judged,
  isProblemAbsent: boolean,
): Recognition | undefined {
  if (!isProblemAbsent && later.incident !== undefined) return undefined;
  const fixed = recognitionOf(earlier, findings, { remaining: later.changes });
  return isProblemAbsent || fixed.incidents[0]?.length
    ? fixed
    : recognitionOf(earlier, findings, { remaining: [] });
}

/** The errors that are not known to be usual. Those of a start or a stop count only if a failed run has no others. */
function standingErrors(
  changes: readonly Change[],
  hasFailed: boolean,
  remaining: readonly Change[],
): Change[] {
  const wordsOf = ({ log }: Change): string => constantWords(textOf(log)).join();
  const usual = new Set(remaining.filter(isError).map(wordsOf));
  const errors = changes.filter(
    (change) => isError(change) && change.behavior !== 'usual' && !usual.has(wordsOf(change)),
  );
  const running = errors.filter(({ behavior }) => !isPhase(behavior));
  return running.length === 0 && hasFailed ? errors : running;
}

/** Whether a fact other than the exit status of a command tells the incident. */
function isKnownByOthers({ incident }: Judged): boolean {
  const type = incident?.failure?.fact.type;
  return type !== undefined && type !== 'service-exit' && type !== 'processes';
}

/**
 * Returns a function that adds failure codes, such as `503`, to a complaint's line. With `reads` it parses
 * records for them, and otherwise uses only codes already read. Among kinds with the same words, background
 * kinds count only if there are no others.
 */
function codeReader({ run, changes }: Judged): (line: FingerprintLine, reads: boolean) => FingerprintLine {
  const byWords = Map.groupBy(changes.filter(isComplaint), ({ log }) => constantWords(textOf(log)).join());
  const known = new Map<string, string[]>();
  const read = (words: string): string[] => {
    const all = byWords.get(words) ?? [];
    const unusual = all.filter((change) => !isBackground(change));
    return codesOfChanges(run, unusual.length > 0 ? unusual : all);
  };
  return (line, reads) => {
    if (line.change !== 'logged') return line;
    const words = constantWords(line.template).join();
    const codes = reads ? known.getOrInsertComputed(words, read) : known.get(words);
    return codes?.length ? { ...line, codes } : line;
  };
}

function hostMask({ nodes }: Run): (template: string) => string {
  const hosts = new Set(nodes.map(({ name }) => name));
  return (template) =>
    template.slice(0, MAX_LINE_CHARS).replace(NAME, (name) => (hosts.has(name) ? WILDCARD : name));
}

function textOf({ kind }: KindLog): string {
  return [detailOf(kind), kind.template].filter(Boolean).join(' | ');
}

function lineOfChange(change: Change): FingerprintLine {
  const { log, rows } = change;
  // The count adds up to 1: 0.5 for 10 records, and 1 for 100 or more.
  const volume = Math.min(1, Math.log10(rows.length) / 2);
  const weight = Math.min(WEIGHT.max, (isComplaint(change) ? log.errorScore : WEIGHT.ordinary) + volume);
  return { change: 'logged', template: textOf(log), weight: Math.round(10 * weight) / 10 };
}

function lineOfShift({ label, log }: Shift): FingerprintLine {
  return { change: 'value', template: `${label} | ${log.kind.template}`, weight: WEIGHT.measure };
}

function lineOfStop({ log }: Stop): FingerprintLine {
  return { change: 'stopped', template: log.kind.template, weight: WEIGHT.ordinary };
}

/** What belongs to the incident besides its complaints. Whatever else is new in the logs may be so in any run. */
function contextLines(observed: Judged): FingerprintLine[] {
  const { run, axis, incident, changes, precursors, shifts, stops, problems } = observed;
  if (incident === undefined)
    return shifts.filter(isLastingRise).map((shift) => ({ ...lineOfShift(shift), weight: WEIGHT.rise }));
  const beginsInIt = (period: Period | undefined): boolean =>
    period !== undefined &&
    incident.period !== undefined &&
    overlap({ ...period, endMs: period.startMs }, incident.period, axis.widthMs);
  const before = new Set(precursors.map((precursor) => run.kindOf(firstRow(precursor))));
  const isTold = (change: Change): boolean =>
    !isComplaint(change) && !isBackground(change) && (before.has(change.log) || beginsInIt(change.period));
  return [
    ...partsOf(problems).flatMap(({ fact }): FingerprintLine | [] =>
      fact.type === 'downtime'
        ? { change: 'stopped', template: `node ${NODE_EVENTS[fact.downtime.type]}`, weight: WEIGHT.node }
        : [],
    ),
    ...changes.filter(isTold).map(lineOfChange),
    ...shifts.filter((shift) => isMeasure(shift) && beginsInIt(shift.period)).map(lineOfShift),
    ...stops.filter(({ pause }) => beginsInIt(pause)).map(lineOfStop),
  ];
}

/** Work that goes wrong without an error is as distinctive as an error. */
function linesOfWork(judged: Judged, label?: string): FingerprintLine[] {
  const { run, incident } = judged;
  return (incident ? factsOf(judged, 'work') : []).flatMap(({ anomaly }): FingerprintLine | [] => {
    const { type } = anomaly;
    const row = type === 'diverged' ? anomaly.rows[0] : anomaly.isFailure && anomaly.cases[0]?.row;
    if (typeof row !== 'number') return [];
    return {
      change: label === undefined && (type === 'stopped' || type === 'absent') ? 'stopped' : 'logged',
      template: `${label ?? DEVIATIONS[type] ?? type} | ${run.kindOf(row).kind.template}`,
      weight: WEIGHT.brokenWork,
    };
  });
}

function placeOf(judged: Judged, [finding]: readonly FindingRow[]): IncidentPlace | undefined {
  const suspect = judged.suspects[0] ?? judged.origins[0];
  if (suspect === undefined) return undefined;
  const deviation = deviationOf(judged);
  const operation = deviation?.problem?.origins[0]?.operation.name;
  return {
    component: withoutPorts(suspect.service).split(/,? /).map(workloadOf).join(' '),
    ...(operation !== undefined && { operation }),
    kind: deviation?.measure ?? finding?.pattern ?? 'state',
  };
}

/** The measure that places the incident, unless a problem does. */
function deviationOf({ suspects, origins }: Judged): Measurement | undefined {
  const reason = (suspects[0] ?? origins[0])?.reasons[0];
  return reason && 'measure' in reason ? reason : undefined;
}

/** Whether a broken object or a measure tells the incident, and not what was logged. */
function isKnownByPlace(judged: Judged): boolean {
  const { failure, episode } = judged.incident ?? {};
  if (failure && !TRACED_FACT_TYPES.includes(failure.fact.type)) return failure.fact.type === 'object';
  const { measure = 'errors' } = deviationOf(judged) ?? {};
  return measure !== 'errors' || (failure !== undefined && !episode?.changes.some(isError));
}

/** The records and the lines of objects that a finding cites. */
function citedRecords(run: Run, finding: FindingRow | undefined): Recognition['lines'] {
  const { table } = run;
  return (finding?.evidence ?? []).slice(0, MAX_QUOTED).map(({ file, line, text }) => {
    const tableFile = table.files.find(({ log }) => log.name === file && log.state === undefined);
    const index = tableFile ? table.line.subarray(tableFile.firstRow, tableFile.endRow).indexOf(line) : -1;
    return tableFile && index >= 0 ? recordAt(run, tableFile.firstRow + index) : { ...NO_ROLE, text };
  });
}
