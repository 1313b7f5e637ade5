/**
 * Builds the fields, which are a diagnosis as data for programs, within a size limit. A change says how one
 * kind of log line behaves over time. A complaint is a warning or an error, and an episode is complaints that
 * begin together.
 */

import type { RowOf } from '#common/answer-fields';
import { distinct, maxBy } from '#common/collections';
import { contains, type Period } from '#common/interval';
import { formatTime } from '#common/iso';
import type { Omission } from '#common/omission';
import type { SuggestedCall } from '#common/safety/markup';
import { jsonBytes } from '#common/safety/safe-output';
import { MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import { mergeRows, type Rows } from '#common/time-order';
import { describeObject } from '../../objects/find-problems.ts';
import type { ChangeRow, DiagnosisAnswer } from '../answer-schema.ts';
import { type Change, firstRow, isBackground, isComplaint, isError } from '../changes/change.ts';
import { byRelevance } from '../changes/relevance.ts';
import { valueWithUnit } from '../changes/shifts.ts';
import type { FactOf } from '../observed.ts';
import { factsOf } from '../observed.ts';
import { NOTICE_MS } from '../problems/causes.ts';
import type { Problem } from '../problems/problem.ts';
import { recordsOf } from '../run/omitted.ts';
import { lastsToEnd, writersOf } from '../run/run.ts';
import { peerRows, timelineRows } from './cluster-fields.ts';
import { countsOf, warningsOf } from './coverage.ts';
import type { Diagnosis } from './diagnosis.ts';
import { describeInjected } from './experiment.ts';
import { describeReason, factsByTopic } from './fact-rows.ts';
import { analyzeAgain, type Identity, listKinds } from './follow-ups.ts';
import { RowWriter } from './row-writer.ts';
import { describeFact, describeProblem } from './sentences/describe-fact.ts';
import { summaryOf } from './summary.ts';
import { describeEpisode, verdictOf } from './verdict.ts';

/** No answer has room for more rows of one list, so the others are only counted. */
const MAX_ROWS = 150;
const MAX_EPISODES = 10;
/**
 * A finding names one node for every 200 bytes of the size limit, 40 nodes in 8,000 bytes, so that hundreds
 * of pods do not push the finding out of the answer.
 */
const BYTES_PER_NAME = 200;
const MAX_STEADY = 12;
/** Each list's relative share of the size limit. A list that is not named here has 1. */
const WEIGHTS: Readonly<Record<string, number>> = {
  findings: 24,
  changes: 6,
  facts: 3,
  objects: 3,
  suspects: 3,
};

/**
 * While the answer is too large, the list that is largest for its weight loses the last tenth of its rows.
 */
export function buildFields(diagnosis: Diagnosis, identity: Identity, maxBytes: number): DiagnosisAnswer {
  const { run, changes, interest, cluster } = diagnosis;
  const writer = new RowWriter(run, diagnosis.incident?.period?.startMs);
  const ranked = (keep: (change: Change) => boolean): Change[] =>
    byRelevance(diagnosis, changes.filter(keep), interest);
  const background = ranked((change) => isBackground(change) && isComplaint(change));
  const { rows: changeRows, total } = changeRowsOf(diagnosis, writer, ranked);
  const { formats = [], nodes = [], ...summary } = summaryOf(diagnosis);
  const maxNames = Math.floor(maxBytes / BYTES_PER_NAME);
  const cutNames = new Set<string>();
  const few = (names: readonly string[]): string[] => {
    for (const name of names.slice(maxNames)) cutNames.add(name);
    return names.slice(0, maxNames);
  };
  const facts = [...factsByTopic(diagnosis)].flatMap(([topic, topicFacts]) =>
    topic === 'objects' ? [] : topicFacts.map((fact) => ({ topic, fact })),
  );
  const injected = describeInjected(diagnosis).map((text) => ({ topic: 'injected', text }));
  const lists = {
    suspects: diagnosis.suspects.map(({ component, reasons, suffering, place }) => ({
      component,
      why: distinct(reasons.slice(0, 3).map((reason) => describeReason(run, reason))),
      ...place,
      suffering: [...suffering],
    })),
    objects: factsOf(diagnosis, 'object').map(objectRow),
    facts: [
      ...injected,
      ...facts
        .slice(0, MAX_ROWS)
        .map(({ topic, fact }) => ({ topic, text: describeFact(run, fact).row, ...fact.place })),
    ],
    episodes: episodeRows(diagnosis, writer),
    findings: diagnosis.listing.rows.map((row) => ({
      ...row,
      culprits: few(row.culprits),
      nodes: few(row.nodes),
    })),
    ruled_out: diagnosis.listing.rows[0]?.id === 'F1' ? [...diagnosis.ruledOut] : [],
    changes: changeRows,
    steady: background.slice(0, MAX_STEADY).map((change) => writer.change(change)),
    peers: peerRows(run, cluster.losses),
    timeline: timelineRows(run, cluster),
    warnings: warningsOf(diagnosis),
    formats,
    nodes,
  };
  const known: Record<string, number> = {
    changes: total,
    facts: injected.length + facts.length,
    findings: diagnosis.listing.total,
    steady: background.length,
    episodes: diagnosis.episodes.length,
  };
  const entries = Object.entries<unknown[]>(lists).map(([name, rows]) => ({
    name,
    rows,
    count: known[name] ?? rows.length,
  }));
  for (const { rows } of entries) rows.splice(MAX_ROWS);
  const { verification: verified } = diagnosis;
  const head = {
    verdict: verdictOf(diagnosis, writer),
    analysis_id: identity.id,
    root: identity.root,
    report: identity.report,
    memories: diagnosis.memories && [...diagnosis.memories],
    verification: verified && {
      outcome: verified.outcome,
      rows: [...verified.rows],
      worse: [...verified.worse],
    },
  };
  const { failedSpans: _, ...counts } = countsOf(diagnosis);
  const see = listKinds(changes, identity);
  const unlisted = unlistedOf(diagnosis, identity);
  const larger = largerCall(diagnosis, identity, maxBytes);
  const build = (): DiagnosisAnswer => {
    const { formats: ownFormats, nodes: ownNodes, ...others } = lists;
    const omissions = entries.flatMap(({ name, rows, count }): Omission | [] =>
      rows.length < count
        ? { what: name, count: count - rows.length, ...(name === 'changes' && see && { see }) }
        : [],
    );
    if (cutNames.size > 0) omissions.push({ what: 'culprits and nodes of findings', count: cutNames.size });
    // One larger answer shows more of every list, so its call is given once.
    const first = omissions.find((omission) => omission.see === undefined);
    if (first && larger) first.see = larger;
    return {
      ...head,
      ...others,
      changes: others.changes.toSorted((a, b) => (a.time ?? '').localeCompare(b.time ?? '')),
      timeline: others.timeline.toSorted((a, b) => a.time.localeCompare(b.time)),
      summary: { ...summary, ...counts, formats: ownFormats, nodes: ownNodes },
      omissions: [...unlisted, ...omissions],
    };
  };
  while (jsonBytes(build()) > maxBytes) {
    // No list loses its first row while another has a second.
    const least = entries.some(({ rows }) => rows.length > 1) ? 1 : 0;
    const longest = maxBy(
      entries.filter(({ rows }) => rows.length > least),
      ({ name, rows }) => jsonBytes(rows) / (WEIGHTS[name] ?? 1),
    );
    if (longest === undefined) break;
    longest.rows.splice(-Math.ceil(longest.rows.length / 10));
  }
  return build();
}

function objectRow(fact: FactOf<'object'>): RowOf<DiagnosisAnswer['objects']> {
  const { problem, rollout } = fact;
  const [{ file, line }] = problem.evidence;
  const change =
    rollout && !problem.cause ? `; last change of ${describeObject(rollout)}: ${rollout.text}` : '';
  return { object: describeObject(problem), problem: describeProblem(fact) + change, file, line };
}

/** What no larger answer would show: the files that were not read in time, and the findings that were not asked for. */
function unlistedOf({ run, findings, listing }: Diagnosis, identity: Identity): Omission[] {
  const { isUnfinished, unread } = run.loaded;
  return [
    {
      what: 'files that the time budget left unfinished',
      count: isUnfinished ? unread.length : 0,
      see: analyzeAgain(identity),
    },
    {
      what: 'findings outside the areas or nodes asked for',
      count: findings.length - listing.total,
      see: analyzeAgain(identity, { check: undefined, nodes: undefined }),
    },
  ].filter(({ count }) => count > 0);
}

/** The call with the most room and all findings. Undefined if this is that call. */
function largerCall({ listing }: Diagnosis, identity: Identity, maxBytes: number): SuggestedCall | undefined {
  const limit = identity.args?.max_findings ?? 0;
  if (maxBytes >= MAX_ANSWER_BYTES && listing.isFull && listing.total <= limit) return undefined;
  return analyzeAgain(identity, {
    detail: 'full',
    max_bytes: MAX_ANSWER_BYTES,
    max_findings: Math.max(limit, listing.total),
  });
}

function episodeRows(diagnosis: Diagnosis, writer: RowWriter): NonNullable<DiagnosisAnswer['episodes']> {
  const { run } = diagnosis;
  return diagnosis.episodes.slice(0, diagnosis.incident ? MAX_EPISODES : 0).map((episode, i) => {
    const rows = mergeRows(
      run.table,
      episode.changes.map((change) => change.rows),
    );
    const nodes = writersOf(run, rows);
    return {
      id: `E${i + 1}`,
      start: formatTime(episode.period?.startMs),
      end: lastsToEnd(run, rows) ? null : formatTime(episode.period?.endMs),
      nodes,
      summary: describeEpisode(diagnosis, episode, writer),
      finding: diagnosis.listing.rows.find((finding) =>
        isBehind(diagnosis.problemById.get(finding.id), episode.period, nodes),
      )?.id,
    };
  });
}

/** Whether complaints begin in the time of a finding, on a node that it affects. */
function isBehind(
  problem: Problem | undefined,
  period: Period | undefined,
  nodes: readonly string[],
): boolean {
  if (problem === undefined || problem.role !== undefined) return false;
  const time = {
    startMs: problem.period?.startMs ?? -Infinity,
    endMs: problem.isLasting ? undefined : problem.period?.endMs,
  };
  return (
    (period === undefined || contains(time, period.startMs, NOTICE_MS)) &&
    (nodes.length === 0 || [...problem.culprits, ...problem.nodes].some((node) => nodes.includes(node)))
  );
}

/** The most important first: errors, then warnings, numbers, stops and ordinary lines. */
function changeRowsOf(
  { run, episodes, incident, shifts, stops }: Diagnosis,
  writer: RowWriter,
  ranked: (keep: (change: Change) => boolean) => Change[],
): { rows: ChangeRow[]; total: number } {
  const listed = incident ? episodes.slice(0, MAX_EPISODES) : [];
  const episodeIds = new Map(
    listed.flatMap(({ changes }, i) => changes.map((change) => [change, `E${i + 1}`] as const)),
  );
  const rowOf = (
    change: ChangeRow['change'],
    rows: Rows,
    period: Partial<Period> | undefined,
    row: number,
  ): ChangeRow => ({
    change,
    time: formatTime(period?.startMs),
    last: formatTime(period?.endMs),
    nodes: writersOf(run, rows),
    count: recordsOf(run, rows),
    total: run.kindOf(row).rows.length > rows.length ? recordsOf(run, run.kindOf(row).rows) : undefined,
    level: run.table.formOf(row).level,
    ...run.placeOf(row),
    text: writer.quote(row),
  });
  const ofKind = (change: Change) => (): ChangeRow => ({
    ...rowOf(change.behavior === 'surge' ? 'surge' : 'new', change.rows, change.period, firstRow(change)),
    episode: episodeIds.get(change),
  });
  const foreground = (keep: (change: Change) => boolean): (() => ChangeRow)[] =>
    ranked((change) => !isBackground(change) && keep(change)).map(ofKind);
  const makers = [
    ...foreground(isError),
    ...foreground((change) => isComplaint(change) && !isError(change)),
    ...shifts.map(
      (shift) => (): ChangeRow => ({
        ...rowOf('value', shift.rows, shift.period, shift.typicalRow),
        field: shift.label,
        before: valueWithUnit(shift.before, shift),
        during: valueWithUnit(shift.during, shift),
        after: shift.after === undefined ? undefined : valueWithUnit(shift.after, shift),
      }),
    ),
    ...stops.map(
      ({ rows, pause, hasResumed }) =>
        (): ChangeRow =>
          rowOf('stopped', rows, hasResumed ? pause : { startMs: pause.startMs }, rows.at(-1) ?? 0),
    ),
    ...foreground((change) => !isComplaint(change) && change.period !== undefined),
  ];
  return { rows: makers.slice(0, MAX_ROWS).map((make) => make()), total: makers.length };
}
