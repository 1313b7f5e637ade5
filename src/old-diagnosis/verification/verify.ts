/** Looks for the incident of an earlier run in a later one, and for what got worse. */

import { distinct, firstOfEach } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { duration } from '../../common/format-numbers.ts';
import type { Period } from '../../common/interval.ts';
import { counted } from '../../common/plural.ts';
import { templateTest } from '../../logs/templates/fingerprint.ts';
import { PROCESS } from '../../system/dumps/processes.ts';
import { workloadOf } from '../../system/names.ts';
import { describeObject, type Fault } from '../../system/objects/find-problems.ts';
import { isSerious } from '../causes/ranking/conclusions.ts';
import type { Ranked } from '../causes/ranking/ranked.ts';
import { compareRuns } from '../changes/baseline/compare-runs.ts';
import { type Change, isComplaint, isError, OUTAGE_ERRORS } from '../changes/change.ts';
import { parseKeptSample, quoteBriefly } from '../changes/record-text.ts';
import { shorten } from '../changes/shorten-text.ts';
import { keyLinesOf, steadyByImportance, unlike } from '../episodes/choose-lines.ts';
import { MIN_FIT, standsOut } from '../episodes/episode.ts';
import type { Symptom } from '../episodes/symptom.ts';
import { complaintCounter, kindsLike, kindsOf, lineSign, QUOTE_CHARS, stepSign } from './lines.ts';
import { badRequestsOf, compareOperations, requestSigns } from './operations.ts';
import {
  type ComparedRun,
  type ComparisonRow,
  type Outcome,
  periodOf,
  type Sign,
  WHOLE_RUN,
} from './sign.ts';

export interface Verification {
  readonly outcome: Outcome;
  /** The signs of the incident, starting with the one that decides. Empty if the earlier run has no incident. */
  readonly signs: readonly Sign[];
  readonly better: readonly ComparisonRow[];
  readonly worse: readonly ComparisonRow[];
  /** The findings of the later run that the earlier one lacks. */
  readonly novel: readonly Ranked[];
}

const MAX_LINES = 3;
const MAX_NEW_LINES = 10;

export function verify(earlier: ComparedRun, later: ComparedRun, symptom: Symptom): Verification {
  const [episode] = earlier.episodes;
  const period = episode && periodOf(episode, earlier);
  const signs = firstOfEach(signsOf(earlier, later, period, symptom), ({ what }) => what);
  const outcome = outcomeOf(signs);
  const deciding = signs.filter((one) => one.outcome === outcome).slice(0, 1);
  const operations = compareOperations(earlier, later, period);
  const durations = compareDurations(earlier, later);
  const novel = later.ranking.findings.filter((one) => !one.background && !hasFinding(earlier, one, later));
  const [old = [], broken = []] = [earlier, later].map(({ state }) => state?.faults);
  return {
    outcome,
    signs: distinct(deciding, signs),
    better: [
      ...operations.better,
      ...old
        .map((fault) => objectSign(fault, later))
        .filter((one) => one.outcome === 'gone' && !signs.some(({ what }) => what === one.what)),
      ...durations.better,
    ],
    worse: [
      ...broken.flatMap((fault) =>
        old.some((one) => isSameFault(one, fault))
          ? []
          : {
              what: describeObject(fault),
              before: earlier.state ? 'no problem' : 'not listed',
              after: fault.text,
              severity: 'high' as const,
            },
      ),
      ...operations.worse,
      ...newComplaints(earlier, later),
      ...durations.worse.map((row) => ({ ...row, severity: 'medium' as const })),
    ],
    novel,
  };
}

/** The first sign tells whether the incident is still there, and it is gone only if no sign is left. */
function outcomeOf(signs: readonly Sign[]): Outcome {
  const [first, ...others] = signs.map(({ outcome }) => outcome);
  if (first === undefined) return 'not exercised';
  const left = others.filter((one) => one === 'still there' || one === 'reduced');
  if (
    first === 'still there' ||
    2 * left.filter((one) => one === 'still there').length >= Math.max(2, signs.length)
  )
    return 'still there';
  if (left.length > 0)
    return first === 'not exercised' && left.includes('still there') ? 'still there' : 'reduced';
  // The start of an incident may be logged once, and then its other signs decide.
  return signs[0]?.isRare && others.includes('gone') ? 'gone' : first;
}

/** What shows the incident: a broken object, bad requests, its key lines and its cause. Without one, the steady errors. */
function signsOf(
  earlier: ComparedRun,
  later: ComparedRun,
  period: Period | undefined,
  symptom: Symptom,
): Sign[] {
  const {
    episodes: [episode],
    ranking: {
      findings: [finding],
    },
    changeList,
  } = earlier;
  if (finding?.lead.fault) return [objectSign(finding.lead.fault, later)];
  const isCause =
    finding &&
    !finding.background &&
    finding.lead.pattern.id !== 'program-error' &&
    finding.lead.candidate.message.id !== 'requests';
  const cause = isCause ? [findingSign(finding, earlier, later)].flat() : [];
  const ofChange = (change: Change): Sign | Sign[] => {
    const fault = badRequestsOf(change, earlier);
    if (fault) return requestSigns(fault, period, earlier, later);
    return change.family !== undefined && change.change !== 'value' && isComplaint(change)
      ? lineSign(change, period, earlier, later)
      : changeSign(change, earlier, later);
  };
  // A harmless episode that the cause does not explain is not the incident.
  const isAside =
    isCause &&
    episode?.harm === 'low' &&
    (earlier.ranking.names.get(episode) !== finding || !standsOut(episode)) &&
    !episode.fitsSymptom;
  if (episode && !isAside) {
    const faults = episode.changes.filter(({ requests, requestLines }) => (requests ?? requestLines)?.fault);
    const key = episode.first.requests?.fault
      ? [episode.first, ...faults]
      : [...faults, ...keyLinesOf(episode)];
    // The start of an incident is often logged once, and what follows shows its rate.
    const signs = distinct(
      key.filter(({ count }) => count > 2),
      key,
    )
      .slice(0, MAX_LINES)
      .flatMap(ofChange);
    // Ids that deviate are only those effects of the cause that happen to crowd, so the cause is the better measure.
    const isWeak = episode.harm === 'low' || episode.changes.every(({ ids }) => ids);
    return isWeak && faults.length === 0 ? [...cause, ...signs] : [...signs, ...cause];
  }
  if (cause.length > 0) return cause;
  const errors = steadyByImportance(
    [...changeList.steady, ...changeList.changes.filter(({ untested }) => untested !== 'startup')],
    symptom,
  ).filter(isComplaint);
  const asked = errors.filter((one) => symptom.fit(one) >= MIN_FIT);
  const chosen = asked.length > 0 ? asked : errors.filter(isError);
  // Requests count the work better than lines do.
  return unlike(
    distinct(
      chosen.filter(({ requests }) => requests),
      chosen,
    ),
    MAX_LINES,
  ).flatMap(ofChange);
}

/** A count that has no times. It is given for the whole run only. */
function wholeCount(count: number): (period: Period) => number {
  return ({ endMs }) => (endMs === Infinity ? count : 0);
}

/** The sign of a finding is a finding of the same pattern. */
function findingSign(finding: Ranked, earlier: ComparedRun, later: ComparedRun): Sign | [] {
  const { pattern, candidate } = finding.lead;
  const supportIn = ({ ranking }: ComparedRun): number =>
    sumBy(
      ranking.findings
        .filter((one) => one.lead.pattern === pattern && (isSerious(one) || !isSerious(finding)))
        .flatMap(({ group }) => group.members),
      (one) => one.candidate.support ?? one.candidate.evidence.length,
    );
  const ids = new Set(candidate.evidence.map((line) => templateIdOf(line, earlier)));
  const kinds = earlier.changeList.kinds.filter(({ templateId }) => ids.has(templateId));
  return stepSign(
    {
      what: `evidence of ${pattern.id}`,
      noun: 'line',
      kinds,
      countEarlier: wholeCount(supportIn(earlier)),
      countLater: wholeCount(supportIn(later)),
    },
    undefined,
    earlier,
    later,
  );
}

/** The template of a line that a finding quotes. */
function templateIdOf(
  { file, line }: { file: string; line: number },
  { changeList }: ComparedRun,
): number | undefined {
  return changeList.kinds.find(({ templateId, writers }) =>
    writers.some(({ node }) =>
      node.templates
        .get(templateId)
        ?.some(({ table, rows }) =>
          rows.some((row) => table.lineOf(row) === line && table.fileOf(row) === file),
        ),
    ),
  )?.templateId;
}

/** The sign of any other change is the same change: of a value, of a node, of a metric, of traffic or of some ids. */
function changeSign(change: Change, earlier: ComparedRun, later: ComparedRun): Sign | [] {
  const { event, ids, value, metric, sample } = change;
  const hasWords = templateTest([sample.message]);
  const isSame = (other: Change): boolean =>
    other.change === change.change &&
    other.event === event &&
    other.ids?.type === ids?.type &&
    other.value?.field === value?.field &&
    (event !== undefined || ids !== undefined || hasWords(other.sample.message));
  const countIn = ({ changeList }: ComparedRun): number =>
    sumBy([...changeList.changes, ...changeList.steady].filter(isSame), ({ count }) => Math.max(1, count));
  const quote = `"${quoteBriefly(sample, QUOTE_CHARS)}"`;
  const what = event
    ? `a node that is ${event}`
    : ids
      ? `ids that deviate (${ids.type}) at ${quote}`
      : value && !metric
        ? `unusual ${value.field} in ${quote}`
        : quote;
  const templateId =
    change.templateId ??
    templateIdOf(
      ids?.cases[0].story.first.entry.record
        ? parseKeptSample(ids.cases[0].story.first.entry.record)
        : sample,
      earlier,
    );
  const kinds = earlier.changeList.kinds.filter((kind) => kind.templateId === templateId);
  return stepSign(
    { what, kinds, countEarlier: wholeCount(countIn(earlier)), countLater: wholeCount(countIn(later)) },
    undefined,
    earlier,
    later,
  );
}

function isSameFault(a: Fault, b: Fault): boolean {
  const names = new Set(a.culprits.map(workloadOf));
  return a.pattern === b.pattern && b.culprits.some((name) => names.has(workloadOf(name)));
}

/** An object is fine only if the later state lists its workload, and nothing of that workload is broken. */
function objectSign(fault: Fault, { state }: ComparedRun): Sign {
  const names = new Set(fault.culprits.map(workloadOf));
  const row = { what: describeObject(fault), before: fault.text };
  const left = state?.faults.find(({ culprits }) => culprits.some((name) => names.has(workloadOf(name))));
  if (left) return { ...row, after: left.text, outcome: 'still there' };
  const isDumped = state?.processes.some(({ name }) => names.has(workloadOf(name)));
  if (fault.object.kind === PROCESS)
    return isDumped
      ? { ...row, after: 'no hang', outcome: 'gone' }
      : { ...row, after: 'no dump', outcome: 'not exercised', needed: 'a new dump under the same file name' };
  const isListed = state?.cluster.objects.some(
    ({ kind, form, metadata }) =>
      form !== 'events' &&
      (kind === fault.object.kind || kind === 'Pod') &&
      [metadata.name, workloadOf(metadata.name)].some(
        (name) => names.has(name) || name === fault.object.metadata.name,
      ),
  );
  return isListed
    ? { ...row, after: 'no problem', outcome: 'gone' }
    : { ...row, after: 'not listed', outcome: 'not exercised', needed: 'a new listing of the objects' };
}

/** Whether a run has a finding like one of another. An unexplained error must also be the same line. */
function hasFinding(run: ComparedRun, { lead, severity }: Ranked, from: ComparedRun): boolean {
  if (lead.pattern.id !== 'program-error')
    return run.ranking.findings.some(
      (one) => one.lead.pattern === lead.pattern && (isSerious(one) || !isSerious({ severity })),
    );
  const ids = new Set(lead.candidate.evidence.slice(0, 1).map((line) => templateIdOf(line, from)));
  const kinds = from.changeList.kinds.filter(({ templateId }) => ids.has(templateId));
  return kinds.length === 0
    ? run.ranking.findings.some((one) => one.lead.pattern === lead.pattern)
    : kindsLike(kinds, from, run).length > 0;
}

/** The errors, and the warnings that passed the test, that the earlier run never logged. */
function newComplaints(earlier: ComparedRun, later: ComparedRun): ComparisonRow[] {
  const { changes, steady } = later.changeList;
  const complaints = [...changes, ...steady].filter(
    (one) =>
      one.family !== undefined &&
      (isError(one) || (isComplaint(one) && (one.untested ?? 'steady') === 'steady')),
  );
  const rows = firstOfEach(complaints, ({ family }) => family).flatMap((change) => {
    const kinds = kindsOf(change, later);
    const count = complaintCounter(kinds, later)(WHOLE_RUN);
    return count === 0 || kindsLike(kinds, later, earlier).length > 0 ? [] : { change, count };
  });
  return rows
    .sort((a, b) => Number(isError(b.change)) - Number(isError(a.change)) || b.count - a.count)
    .slice(0, MAX_NEW_LINES)

    .map(({ change, change: { nodes, sample }, count }) => ({
      severity:
        change.severity === 'fatal' || (isError(change) && count >= OUTAGE_ERRORS)
          ? 'high'
          : isError(change)
            ? 'medium'
            : 'low',
      what: `${nodes[0]} "${quoteBriefly(sample, QUOTE_CHARS)}" (${sample.file}:${sample.line})`,
      before: 'never',
      after: counted(count, 'time'),
    }));
}

/** A logged duration is worth a row if its median or its 95th percentile doubled or halved, by at least this much. */
const MIN_DIFFERENCE_MS = 30;

/** The durations in lines, for runs without spans. */
function compareDurations(
  earlier: ComparedRun,
  later: ComparedRun,
): Record<'better' | 'worse', ComparisonRow[]> {
  const { latencies = [] } =
    later.changeList.traced.size > 0
      ? {}
      : compareRuns(later.changeList.profile, { ...earlier.changeList.profile, root: '' }).comparison;
  const exceeds = (a: number, b: number): boolean => a >= Math.max(2 * b, b + MIN_DIFFERENCE_MS);
  const rowsIf = (
    test: (p50: number, old50: number, p95: number, old95: number) => boolean,
  ): ComparisonRow[] =>
    latencies.flatMap(
      ({ template, field, p50_ms: p50, p95_ms: p95, baseline_p50_ms: old50, baseline_p95_ms: old95 }) =>
        test(p50, old50, p95, old95)
          ? {
              what: `${field || 'the duration'} in "${shorten(template, QUOTE_CHARS)}"`,
              before: `p50 ${duration(old50)}, p95 ${duration(old95)}`,
              after: `p50 ${duration(p50)}, p95 ${duration(p95)}`,
            }
          : [],
    );
  return {
    better: rowsIf((p50, old50, p95, old95) => exceeds(old50, p50) || exceeds(old95, p95)),
    // Work that fails is often quick, so one figure does not show that the work is slower now.
    worse: rowsIf((p50, old50, p95, old95) => exceeds(p50, old50) && exceeds(p95, old95)),
  };
}
