import type { Reason } from '../../../catalog/patterns/pattern-schema.ts';
import { sumBy } from '../../../common/counting.ts';
import { clock, duration } from '../../../common/format-numbers.ts';
import { contains } from '../../../common/interval.ts';
import { counted, plural } from '../../../common/plural.ts';
import { median } from '../../../common/statistics/quantile.ts';
import { listNames, type Node } from '../../../system/node.ts';
import { type Candidate, cite, type EvidenceLine, WEIGHT } from '../../causes/detectors/detector.ts';
import type { Conclusion } from '../../causes/ranking/conclusions.ts';
import type { Ranked } from '../../causes/ranking/ranked.ts';
import type { Scored } from '../../causes/ranking/score.ts';
import { parseSample, quoteRecord } from '../../changes/record-text.ts';
import { placesOf } from '../../records/nodes/evidence.ts';
import { recordOf } from '../../records/observations/observation.ts';
import { isEstimated, lineCount } from '../../records/observations/spells.ts';
import { render, renderAll } from './messages.ts';
import { chooseQuotes, type Quote } from './quotes.ts';

/** A finding in words. */
export interface Explanation {
  readonly title: string;
  /** The sentences of its summary. */
  readonly summary: readonly string[];
  readonly advice: readonly string[];
  readonly verify: readonly string[];
  readonly quotes: readonly Quote[];
  /** The number of supporting records. */
  readonly support: number;
}

/** The errors that a process logged before it exited, best first, and the first of them shortened for a title. */
export interface ExitErrors {
  readonly lines: readonly EvidenceLine[];
  readonly summary?: string | undefined;
}

const MAX_ADVICE = 4;
/** The room for an exit error in a title. */
export const EXIT_ERROR_CHARS = 140;
/** Occurrences are periodic if no gap between them differs from the median by more than this share. */
const PERIOD_TOLERANCE = 0.2;

/** Puts a finding into words, from the messages in its pattern's YAML. */
export function explain(
  { ranked, reported, role }: Conclusion,
  exitErrors: ExitErrors = { lines: [] },
): Explanation {
  const { lead, group } = ranked;
  const isGuess =
    role === 'root-cause' && ranked.isConfirmed === false && lead.pattern.id !== 'program-error';
  const candidates = reported.map(({ candidate }) => candidate);
  const { reason, line } = reasonOf(lead) ?? {};
  const [exitError] = exitErrors.lines;
  const error = exitError && (exitErrors.summary ?? quoteRecord(parseSample(exitError), EXIT_ERROR_CHARS));
  const support = sumBy(group.members, ({ candidate }) => supportOf(candidate));
  const fix =
    exitError &&
    `fix what ${exitError.node.name} logged before it exited: "${error}" (${exitError.file}:${exitError.line})`;
  return {
    title: (isGuess ? 'unconfirmed: ' : '') + titleOf(ranked, reason, error),
    summary: summaryOf(ranked, support),
    advice: adviceOf(lead, reason, fix),
    verify: reason?.verify ?? lead.pattern.verify,
    quotes: chooseQuotes(
      [...exitErrors.lines, ...(line ? [line] : []), ...candidates.flatMap(({ evidence }) => evidence)],
      candidates.flatMap(({ pairs = [] }) => pairs),
    ),
    support,
  };
}

/** The title of a candidate by itself. */
export function candidateTitle({ candidate, spec, pattern }: Scored): string {
  return renderAll(spec.title, candidate)[0] ?? pattern.title;
}

/** The first of the pattern's reasons that the records of the candidate match. */
function reasonOf({
  candidate,
  pattern,
  spec,
  timeline,
}: Scored): { reason: Reason; line: EvidenceLine } | undefined {
  const { observations, catalog } = timeline;
  const { reasons = [] } =
    spec.reasons_of === undefined ? pattern : (catalog.patterns.get(spec.reasons_of) ?? {});
  if (reasons.length === 0) return undefined;
  const records = new Set(
    candidate.evidence.flatMap(({ observation }) => (observation ? recordOf(observation) : [])),
  );
  for (const reason of reasons) {
    const isAboutSelf = catalog.signals.get(reason.signal)?.about === 'self';
    const matches = observations
      .find([reason.signal], { steady: true })
      .filter(
        (one) => records.has(recordOf(one)) && (!isAboutSelf || candidate.culprits.includes(one.observer)),
      );
    const [first] = matches;
    if (first && (!reason.mostly || matches.length * 2 > records.size))
      return { reason, line: cite(first, WEIGHT.cause) };
  }
  return undefined;
}

function titleOf(
  { lead, group, background }: Ranked,
  reason: Reason | undefined,
  exitError: string | undefined,
): string {
  const plain = candidateTitle(lead);
  const withReason = reason && render(reason.title, lead.candidate, { title: plain });
  const title = withReason ?? (exitError === undefined ? plain : `${plain}: ${exitError}`);
  if (background === 'chronic') return `chronic: ${title}`;
  if (group.kind === 'recurring') return `${title} (first of ${group.members.length} occurrences)`;
  const others = otherCulprits(group.members);
  return others.length > 0 ? `${title}; also ${listNames(others)}` : title;
}

function otherCulprits([first, ...rest]: readonly Scored[]): Node[] {
  return rest
    .flatMap(({ candidate }) => candidate.culprits)
    .filter((node) => !first?.candidate.culprits.includes(node));
}

function summaryOf(ranked: Ranked, support: number): string[] {
  const { lead, background, cause, impact } = ranked;
  const { candidate } = lead;
  const example = render(' such as <quote>', candidate) ?? '';
  const isSample = isEstimated(candidate.evidence.flatMap(({ observation }) => observation ?? []));
  const lines = counted(support, 'line');
  if (background === 'chronic')
    return [
      `${isSample ? 'About ' : ''}${lines}${example} ${plural(support, 'occurs', 'occur')} at a steady rate throughout the logs, so this is not what changed.`,
    ];
  const sentences =
    lead.isTimed || lead.fault
      ? renderAll(lead.spec.summary, candidate)
      : [
          `The evidence is ${isSample ? 'some ' : ''}${lines} about ${listNames(lead.nodes)}${example && `,${example}`}.`,
          'Without timestamps, the start time and the order of events are unknown.',
        ];
  sentences.push(...(cause || lead.fault ? [] : describeFailover(lead)), ...describeGroup(ranked));
  if (background === 'baseline') sentences.push('The baseline shows the same, so it counts as normal.');
  else if (lead.isChronic)
    sentences.push(
      'It spans the whole period analyzed, so it is not the cause of a problem that began later.',
    );
  else if (!cause && impact?.isObserved === false) sentences.push('The logs show no impact.');

  return sentences;
}

/** Says so if the only culprit was the leader and another node took over during the fault. */
function describeFailover({
  candidate: { culprits, interval },
  pattern,
  timeline,
  isTimed,
}: Scored): string[] {
  const [node, ...others] = culprits;
  if (node === undefined || others.length > 0 || !isTimed || pattern.category === 'consensus') return [];
  const terms = timeline.leadership.terms.filter(({ leader }) => leader.cluster === node.cluster);
  const next = terms.findIndex(({ startMs, isIncumbent }) => !isIncumbent && startMs >= interval.startMs);
  const [before, after] = [terms[next - 1], terms[next]];
  if (before?.leader !== node || !after || after.leader === node || !contains(interval, after.startMs))
    return [];
  return [`${node.name} was the leader; ${after.leader.name} took over at ${clock(after.startMs)}.`];
}

function describeGroup({ lead, group: { kind, members }, cause }: Ranked): string[] {
  if (kind === 'single' || !lead.isTimed) return [];
  const starts = members.map(({ candidate }) => candidate.interval.startMs);
  const others = otherCulprits(members);
  if (others.length > 0) {
    const advice = cause ? '' : ' at that time, so check what they share (a host, configuration, load)';
    return [`The same happened to ${listNames(others)}${advice}.`];
  }
  const gaps = starts.slice(1).map((startMs, i) => startMs - (starts[i] ?? 0));
  const periodMs = median(gaps);
  const isPeriodic =
    gaps.length > 1 && gaps.every((gap) => Math.abs(gap - periodMs) <= periodMs * PERIOD_TOLERANCE);
  const period = isPeriodic ? `, about every ${duration(periodMs)}` : '';
  return [
    `It recurred ${counted(gaps.length, 'time')}${period}, most recently at ${clock(starts.at(-1) ?? 0)}.`,
  ];
}

/** The recommendations for a finding: how to end the fault while it lasts, else how to find out what happened. */
function adviceOf(
  { candidate, pattern, spec, isTimed }: Scored,
  reason: Reason | undefined,
  fix: string | undefined,
): string[] {
  const isOver = isTimed && candidate.interval.endMs !== undefined && !candidate.caveats?.endUnconfirmed;
  const fill = (step: string): string =>
    render(step.replaceAll('at <time>', '<onset>'), candidate, {
      node: listNames(candidate.culprits) || 'that server',
    }) ?? step;
  if (reason) {
    const steps = isOver && reason.over ? [reason.over, ...reason.advice.slice(1)] : reason.advice;
    return steps.map(fill).slice(0, MAX_ADVICE);
  }
  const { advice, mitigations } = pattern;
  const first = fix ?? renderAll(spec.advice?.[isOver ? 'over' : 'lasting'], candidate)[0];
  let usual = mitigations;
  if (advice && candidate.culprits.length > 0)
    usual = isOver ? advice.over : [advice.lasting, ...mitigations.slice(1)];
  return [...(first === undefined ? [] : [first]), ...usual.map(fill)].slice(0, MAX_ADVICE);
}

function supportOf({ evidence, support = 0 }: Candidate): number {
  return Math.max(
    support,
    placesOf(evidence).size,
    lineCount(evidence.flatMap(({ observation }) => observation ?? [])),
  );
}
