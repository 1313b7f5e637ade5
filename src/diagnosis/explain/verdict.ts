import type { PatternId } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import { counted, plural } from '../../common/plural.ts';
import { listAndCount } from '../../common/shorten.ts';
import { shorten } from '../changes/record-text.ts';
import { AFTERMATH_MS } from '../evidence/time.ts';
import { isSerious } from '../ranking/conclusions.ts';
import type { Analysis, DigestEntry, Finding } from '../types.ts';
import { GRACEFUL_SHUTDOWN } from './event-list.ts';
import { describeTimeSpan } from './fragments.ts';

/** A finding of this pattern names no cause. */
const UNEXPLAINED_ERROR: PatternId = 'program-error';
const MAX_OTHER_CAUSES = 5;
const MAX_CULPRITS = 4;
const MAX_CONSEQUENCES = 2;
const PROBABLE = 0.5;
const MAX_QUOTED = 3;
const MIN_QUOTE_CHARS = 60;

/**
 * A few sentences that say what broke first, where, when, with what confidence, and what to do. `limit` is the
 * approximate maximum length; with less room, fewer other causes and errors are named.
 */
export function renderVerdict(analysis: Analysis, limit = 800): string {
  const partial = analysis.unread === undefined ? '' : `Partial result: ${analysis.unread}. `;
  const reduced = analysis.reduction === undefined ? '' : ` The source ${analysis.reduction}.`;
  return partial + conclusion(analysis, limit - partial.length - reduced.length) + reduced;
}

function conclusion(analysis: Analysis, limit: number): string {
  const { findings, outside, unexplained = [] } = analysis;
  const serious = findings.filter(isSerious);
  if (outside !== undefined && outside.pattern !== UNEXPLAINED_ERROR)
    return describeExcludedCause(outside, serious[0]);
  const roots = serious.filter((finding) => finding.role === 'root-cause');
  const [first, ...more] = roots.length > 0 ? roots : serious;
  if (first === undefined || first.pattern === UNEXPLAINED_ERROR)
    return describeWithoutCause(analysis, limit);
  const others = more.filter(({ pattern }) => pattern !== UNEXPLAINED_ERROR);
  const doubt =
    unexplained.length === 0
      ? ''
      : ` It does not explain ${plural(unexplained.length, 'this new error', 'these new errors')}: ${quoteChanges(unexplained, limit / 3)}.`;
  const what = `${confidenceLabel(first)}: ${first.title} (${patternAndCulprits(first)}${describeTimeSpan(first)}, confidence ${first.confidence.toFixed(2)}${describeRepeats(first, others)}).${doubt}`;
  const [advice] = first.recommendations ?? [];
  const act = advice === undefined ? '' : ` Do first: ${advice}.`;
  const open = stillOngoing(
    first,
    serious.filter(({ pattern }) => pattern !== UNEXPLAINED_ERROR),
  );
  const rest = others.filter(
    (other) => patternAndCulprits(other) !== patternAndCulprits(first) && !open.includes(other),
  );
  for (let count = MAX_OTHER_CAUSES; count >= 0; count--) {
    const text =
      what +
      (count > 0
        ? describeConsequences(
            first,
            serious.filter((one) => !open.includes(one)),
          )
        : '') +
      describeOngoing(open) +
      act +
      describeOtherCauses(first, rest, count);
    if (text.length <= limit) return text;
  }
  return what.length + act.length <= limit ? what + act : what;
}

/** The faults that outlast the first cause: probable other root causes, and nodes that it left broken. */
function stillOngoing(first: Finding, findings: readonly Finding[]): Finding[] {
  if (!first.end || first.end_unconfirmed) return [];
  const matters = (one: Finding): boolean =>
    one.role === 'root-cause' ? one.confidence >= PROBABLE : one.category === 'node';
  return findings.filter((one) => one.end === null && matters(one)).slice(0, MAX_CONSEQUENCES);
}

function describeOngoing(open: readonly Finding[]): string {
  return open.length === 0 ? '' : ` Ongoing when the logs end: ${open.map(({ title }) => title).join('; ')}.`;
}

/** The leading consequences of a cause. */
function describeConsequences(cause: Finding, serious: readonly Finding[]): string {
  const titles = serious.flatMap(({ caused_by, title }) => (caused_by?.includes(cause.id) ? title : []));
  return titles.length === 0 ? '' : ` It led to: ${titles.slice(0, MAX_CONSEQUENCES).join('; ')}.`;
}

/** The verdict if `check` or `nodes` exclude the root cause. */
function describeExcludedCause(cause: Finding, listed: Finding | undefined): string {
  const within = listed
    ? `Within them: ${listed.title} (${patternAndCulprits(listed)}).`
    : 'No serious finding within them.';
  const what = `${cause.title} (${patternAndCulprits(cause)}${describeTimeSpan(cause)}, confidence ${cause.confidence.toFixed(2)})`;
  return `${confidenceLabel(cause)}, outside the requested areas or nodes: ${what}. ${within}`;
}

/**
 * The verdict if no pattern fits: it quotes what is new. An all-clear requires that all input was read and nothing
 * is new.
 */
function describeWithoutCause(analysis: Analysis, limit: number): string {
  const { findings, digest, unexplained = [], unread, notAnalyzed } = analysis;
  const lead = findings.find(({ severity, pattern }) => severity !== 'info' && pattern !== UNEXPLAINED_ERROR);
  const uncertain = lead
    ? ` Uncertain: ${lead.title} (${lead.pattern}, confidence ${lead.confidence.toFixed(2)}).`
    : describeEndedLogs(analysis);
  const rest = uncertain + describePlannedStops(analysis) + (notAnalyzed ? ` ${notAnalyzed}` : '');
  const entries = digest?.changes ?? [];
  const rows = (test: (entry: DigestEntry) => boolean): DigestEntry[] => entries.filter(test);
  const notable: [one: string, many: string, rows: DigestEntry[]][] = [
    ['this error is new', 'these errors are new', unexplained],
    ['this error is new', 'these errors are new', rows(({ isError, routine }) => isError && !routine)],
    [
      'this warning is new',
      'these warnings are new',
      rows(({ isProblem, routine }) => isProblem && !routine),
    ],
    [
      'this warning or error occurs only during planned restarts or handovers',
      'these warnings or errors occur only during planned restarts or handovers',
      rows(({ isProblem, routine }) => isProblem && routine === 'planned'),
    ],
    [
      'this error or warning is not new, but the logs may begin after the failure did',
      'these errors or warnings are not new, but the logs may begin after the failure did',
      rows(({ isProblem, routine }) => isProblem && routine !== 'baseline' && routine !== 'start-up'),
    ],
    [
      'this error occurs only at the start of the logs',
      'these errors occur only at the start of the logs',
      rows(({ isError, routine }) => isError && routine === 'start-up'),
    ],
    [
      'no error or warning is new, but another line changed',
      'no error or warning is new, but other lines changed',
      rows(({ routine }) => !routine),
    ],
  ];
  const [one, many, found] = notable.find(([, , found]) => found.length > 0) ?? [];
  if (one !== undefined && found !== undefined) {
    const opening = `No known failure pattern; ${plural(found.length, one, many)}: `;
    return `${opening}${quoteChanges(found, limit - opening.length - rest.length)}.${rest}`;
  }
  if (analysis.onlySnapshots)
    return 'No known failure pattern; these files look like state snapshots, not logs. Use compare_state to see whether they differ.';
  if (uncertain !== '' || unread !== undefined || notAnalyzed !== undefined)
    return `No known failure pattern${describeInput(analysis)}.${rest}`;
  const minor = findings.length === 0 ? '' : `; ${counted(findings.length, 'minor observation')}`;
  return `No failure found${describeInput(analysis)}${minor}.${rest}`;
}

/** Quotes as many changes as fit into `limit` characters, at least one, and counts the rest. */
function quoteChanges(rows: readonly DigestEntry[], limit: number): string {
  const all = rows.slice(0, MAX_QUOTED).map(({ row, brief }) => {
    const { nodes, count, file, line, field, before, during } = row;
    const amount = field === undefined ? `${count}x` : `${field} ${before} -> ${during}`;
    const writer = file.includes(nodes[0] ?? '') ? '' : `${nodes[0]}, `;
    const place = ` (${writer}${file}:${line}, ${amount})`;
    return `"${shorten(brief, Math.max(MIN_QUOTE_CHARS, Math.floor(limit) - place.length))}"${place}`;
  });
  const joined = (count: number): string =>
    all.slice(0, count).join('; ') +
    (rows.length > count ? ` and ${rows.length - count} more in changes` : '');
  let count = all.length;
  while (count > 1 && joined(count).length >= limit) count--;
  return joined(count);
}

/** A busy log that ends long before the others is no finding, since its job may be done, but it rules out an all-clear. */
function describeEndedLogs({ summary }: Analysis): string {
  const limitMs = Date.parse(summary.end ?? '') - AFTERMATH_MS;
  const [first, ...others] = summary.nodes.filter(
    ({ ending, end = '' }) => ending === 'abruptly' && Date.parse(end) <= limitMs,
  );
  if (first === undefined) return '';
  const more =
    others.length === 0 ? '' : `, and ${counted(others.length, 'more log ends', 'more logs end')} early`;
  return ` Uncertain: ${first.node} stopped logging at ${first.end} without a shutdown${more}.`;
}

function describeInput({ summary }: Analysis): string {
  const count = summary.nodes.length;
  const nodes = count === 0 ? '' : ` from ${counted(count, 'node')}`;
  const span = summary.start ? ` between ${summary.start} and ${summary.end ?? 'the end'}` : '';
  return ` in ${counted(summary.events, 'record')}${nodes}${span}`;
}

function describePlannedStops({ timeline = [] }: Analysis): string {
  const stopped = new Set(
    timeline.flatMap(({ event, node }) => (event.startsWith(GRACEFUL_SHUTDOWN) ? [node] : [])),
  );
  if (stopped.size === 0) return '';
  return ` Assumed planned: graceful shutdown of ${listAndCount([...stopped], 4)}.`;
}

function describeRepeats(first: Finding, others: readonly Finding[]): string {
  const count = others.filter((other) => patternAndCulprits(other) === patternAndCulprits(first)).length;
  return count === 0 ? '' : `; ${count} more like it`;
}

function confidenceLabel(finding: Finding): string {
  if (finding.confidence >= 0.8) return 'Root cause';
  return finding.confidence >= PROBABLE ? 'Probable root cause' : 'Possible root cause';
}

/** The findings with the same pattern and culprits. `start` is that of the earliest. */
interface Cause {
  place: string;
  start: string;
  count: number;
}

/**
 * The sentences on the other root causes: concurrent ones that are at least half as likely, then earlier and later
 * ones in time order. At most `limit` are named, starting with the earliest, and the rest are counted.
 */
function describeOtherCauses(first: Finding, others: readonly Finding[], limit: number): string {
  const concurrent = groupCauses(
    others.filter((other) => areConcurrent(first, other) && other.confidence >= first.confidence / 2),
  );
  const apart = groupCauses(others.filter((other) => !areConcurrent(first, other)));
  const inTime = apart.toSorted((a, b) => a.start.localeCompare(b.start));
  const before = inTime.filter(({ start }) => start < (first.start ?? ''));
  const after = inTime.slice(before.length);
  const named = [...new Set([...before.slice(0, 1), ...concurrent, ...apart])].slice(0, limit);
  const sentence = (when: string, causes: readonly Cause[]): string => {
    const shown = causes.filter((cause) => named.includes(cause)).map((cause) => describeCause(cause, first));
    const more = causes.length - shown.length;
    if (more > 0) shown.push(shown.length > 0 ? `${more} more` : counted(more, 'more cause'));
    return shown.length === 0 ? '' : ` ${when}: ${shown.join('; ')}.`;
  };
  return (
    sentence('At the same time', concurrent) + sentence('Before it', before) + sentence('After it', after)
  );
}

/** The pattern of a finding and its first few culprits: `node-crash on db2`. */
function patternAndCulprits({ pattern, culprits }: Finding): string {
  return culprits.length > 0 ? `${pattern} on ${listAndCount(culprits, MAX_CULPRITS)}` : pattern;
}

function areConcurrent(a: Finding, b: Finding): boolean {
  const from = (finding: Finding): string => finding.start ?? '';
  const to = (finding: Finding): string =>
    finding.end === null ? '9' : (finding.end ?? finding.start ?? '9');
  return from(a) <= to(b) && from(b) <= to(a);
}

function groupCauses(findings: readonly Finding[]): Cause[] {
  return [...groupBy(findings, patternAndCulprits)].map(([place, group]) => ({
    place,
    start: group.map(({ start = '' }) => start).sort()[0] ?? '',
    count: group.length,
  }));
}

/** Omits the date if it is that of the first cause. */
function describeCause({ place, start, count }: Cause, first: Finding): string {
  const often = count > 1 ? ` ${count} times` : '';
  if (start === '') return place + often;
  const time = start.slice(0, 10) === first.start?.slice(0, 10) ? start.slice(11, 19) : start;
  return `${place}${often} ${count > 1 ? 'from' : 'at'} ${time}`;
}
