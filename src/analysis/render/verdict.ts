import { shorten } from '../../changes/record-text.ts';
import { AFTERMATH_MS } from '../../evidence/time.ts';
import { counted, plural } from '../../logs/plural.ts';
import { groupBy } from '../../statistics/collections.ts';
import { ORDERLY_STOP } from '../event-list.ts';
import type { Analysis, DigestEntry, Finding } from '../types.ts';
import { timeSpan } from './fragments.ts';

/** Most other causes that a verdict names. */
const MOST_OTHERS = 5;
const MOST_CONSEQUENCES = 2;
const PROBABLE = 0.5;
/** Most errors that a verdict quotes. */
const MOST_QUOTED = 3;
const LEAST_QUOTE_CHARS = 60;

/**
 * A few sentences that answer "what broke first, where, when, how sure, and what to do", for a reader who stops after
 * them. At most about `most` characters: fewer other causes and errors are named where there is less room.
 */
export function verdictOf(analysis: Analysis, most = 800): string {
  const partial = analysis.unread === undefined ? '' : `Partial result: ${analysis.unread}. `;
  return partial + conclusion(analysis, most - partial.length);
}

function conclusion(analysis: Analysis, most: number): string {
  const { findings, outside, unexplained = [] } = analysis;
  const grave = findings.filter(isInVerdict);
  if (outside !== undefined && outside.pattern !== 'program-error') return causeOutside(outside, grave[0]);
  const roots = grave.filter((finding) => finding.role === 'root-cause');
  const [first, ...more] = roots.length > 0 ? roots : grave;
  if (first === undefined || first.pattern === 'program-error') return noKnownCause(analysis, most);
  const others = more.filter(({ pattern }) => pattern !== 'program-error');
  const doubt =
    unexplained.length === 0
      ? ''
      : ` It does not explain ${plural(unexplained.length, 'this new error', 'these new errors')}: ${quotes(unexplained, most / 3)}.`;
  const what = `${sure(first)}: ${first.title} (${placeOf(first)}${timeSpan(first)}, confidence ${first.confidence.toFixed(2)}${again(first, others)}).${doubt}`;
  const [advice] = first.recommendations ?? [];
  const act = advice === undefined ? '' : ` Do first: ${advice}.`;
  const open = outlasting(
    first,
    grave.filter(({ pattern }) => pattern !== 'program-error'),
  );
  const rest = others.filter((other) => placeOf(other) !== placeOf(first) && !open.includes(other));
  for (let count = MOST_OTHERS; count >= 0; count--) {
    const whole =
      what +
      (count > 0
        ? ledTo(
            first,
            grave.filter((one) => !open.includes(one)),
          )
        : '') +
      notOver(open) +
      act +
      otherCauses(first, rest, count);
    if (whole.length <= most) return whole;
  }
  return what.length + act.length <= most ? what + act : what;
}

/** Whether a finding is grave enough for the verdict to call it a cause. */
export function isInVerdict({ severity }: Finding): boolean {
  return severity !== 'low' && severity !== 'info';
}

/** What is still wrong though the first cause is over: a probable other cause, or a node that it left broken. */
function outlasting(first: Finding, findings: readonly Finding[]): Finding[] {
  if (!first.end || first.end_unconfirmed) return [];
  const matters = (one: Finding): boolean =>
    one.role === 'root-cause' ? one.confidence >= PROBABLE : one.category === 'node';
  return findings.filter((one) => one.end === null && matters(one)).slice(0, MOST_CONSEQUENCES);
}

function notOver(open: readonly Finding[]): string {
  return open.length === 0 ? '' : ` Ongoing when the logs end: ${open.map(({ title }) => title).join('; ')}.`;
}

/** The gravest of what a cause brought about. */
function ledTo(cause: Finding, grave: readonly Finding[]): string {
  const titles = grave.flatMap(({ caused_by, title }) => (caused_by?.includes(cause.id) ? title : []));
  return titles.length === 0 ? '' : ` It led to: ${titles.slice(0, MOST_CONSEQUENCES).join('; ')}.`;
}

/** The root cause lies outside the areas or nodes that were asked for. */
function causeOutside(cause: Finding, listed: Finding | undefined): string {
  const within = listed
    ? `Within them: ${listed.title} (${placeOf(listed)}).`
    : 'No serious finding within them.';
  const what = `${cause.title} (${placeOf(cause)}${timeSpan(cause)}, confidence ${cause.confidence.toFixed(2)})`;
  return `${sure(cause)}, outside the requested areas or nodes: ${what}. ${within}`;
}

/** No pattern fits: what is new all the same. Only logs in which nothing is, and that were read whole, get an all-clear. */
function noKnownCause(analysis: Analysis, most: number): string {
  const { findings, digest, unexplained = [], unread } = analysis;
  const lead = findings.find(({ severity, pattern }) => severity !== 'info' && pattern !== 'program-error');
  const unsure = lead
    ? ` Uncertain: ${lead.title} (${lead.pattern}, confidence ${lead.confidence.toFixed(2)}).`
    : describeEndedLogs(analysis);
  const rest = unsure + plannedStops(analysis);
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
    return `${opening}${quotes(found, most - opening.length - rest.length)}.${rest}`;
  }
  if (unsure !== '' || unread !== undefined)
    return `No known failure pattern${whatWasRead(analysis)}.${rest}`;
  const minor = findings.length === 0 ? '' : `; ${counted(findings.length, 'minor observation')}`;
  return `No failure found${whatWasRead(analysis)}${minor}.${rest}`;
}

/** As many of some changes as fit into `most` characters, one at the least; the others are counted. */
function quotes(rows: readonly DigestEntry[], most: number): string {
  const all = rows.slice(0, MOST_QUOTED).map(({ row, brief }) => {
    const { nodes, count, file, line, field, before, during } = row;
    const amount = field === undefined ? `${count}x` : `${field} ${before} -> ${during}`;
    const writer = file.includes(nodes[0] ?? '') ? '' : `${nodes[0]}, `;
    const place = ` (${writer}${file}:${line}, ${amount})`;
    return `"${shorten(brief, Math.max(LEAST_QUOTE_CHARS, Math.floor(most) - place.length))}"${place}`;
  });
  const told = (count: number): string =>
    all.slice(0, count).join('; ') +
    (rows.length > count ? ` and ${rows.length - count} more in changes` : '');
  let count = all.length;
  while (count > 1 && told(count).length >= most) count--;
  return told(count);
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

function whatWasRead({ summary }: Analysis): string {
  const count = summary.nodes.length;
  const nodes = count === 0 ? '' : ` from ${counted(count, 'node')}`;
  const span = summary.start ? ` between ${summary.start} and ${summary.end ?? 'the end'}` : '';
  return ` in ${counted(summary.events, 'record')}${nodes}${span}`;
}

function plannedStops({ timeline = [] }: Analysis): string {
  const stopped = new Set(
    timeline.flatMap(({ event, node }) => (event.startsWith(ORDERLY_STOP) ? [node] : [])),
  );
  if (stopped.size === 0) return '';
  const names = [...stopped].slice(0, 4).join(', ');
  return ` Assumed planned: graceful shutdown of ${names}${stopped.size > 4 ? ` and ${stopped.size - 4} more` : ''}.`;
}

function again(first: Finding, others: readonly Finding[]): string {
  const count = others.filter((other) => placeOf(other) === placeOf(first)).length;
  return count === 0 ? '' : `; ${count} more like it`;
}

function sure(finding: Finding): string {
  if (finding.confidence >= 0.8) return 'Root cause';
  return finding.confidence >= PROBABLE ? 'Probable root cause' : 'Possible root cause';
}

/** Findings of one pattern in one place, which are told once; `start` is that of the earliest. */
interface Cause {
  place: string;
  start: string;
  count: number;
}

/**
 * The sentences of a verdict on the root causes beside the first: those of the same time that are at least half as
 * likely, then those before it and after it in the order of time. At most `most` are named, the others counted; who
 * asks what broke first finds the earliest among the named.
 */
export function otherCauses(first: Finding, others: readonly Finding[], most: number): string {
  const beside = causesOf(
    others.filter((other) => isTogether(first, other) && other.confidence >= first.confidence / 2),
  );
  const apart = causesOf(others.filter((other) => !isTogether(first, other)));
  const inTime = apart.toSorted((a, b) => a.start.localeCompare(b.start));
  const before = inTime.filter(({ start }) => start < (first.start ?? ''));
  const after = inTime.slice(before.length);
  const named = [...new Set([...before.slice(0, 1), ...beside, ...apart])].slice(0, most);
  const tell = (when: string, causes: readonly Cause[]): string => {
    const shown = causes.filter((cause) => named.includes(cause)).map((cause) => told(cause, first));
    const more = causes.length - shown.length;
    if (more > 0) shown.push(shown.length > 0 ? `${more} more` : counted(more, 'more cause'));
    return shown.length === 0 ? '' : ` ${when}: ${shown.join('; ')}.`;
  };
  return tell('At the same time', beside) + tell('Before it', before) + tell('After it', after);
}

/** The pattern of a finding and its first few culprits: `node-crash on db2`. */
export function placeOf({ pattern, culprits }: Finding): string {
  return culprits.length > 0 ? `${pattern} on ${culprits.slice(0, 4).join(', ')}` : pattern;
}

function isTogether(a: Finding, b: Finding): boolean {
  const from = (finding: Finding): string => finding.start ?? '';
  const to = (finding: Finding): string =>
    finding.end === null ? '9' : (finding.end ?? finding.start ?? '9');
  return from(a) <= to(b) && from(b) <= to(a);
}

function causesOf(findings: readonly Finding[]): Cause[] {
  return [...groupBy(findings, placeOf)].map(([place, group]) => ({
    place,
    start: group.map(({ start = '' }) => start).sort()[0] ?? '',
    count: group.length,
  }));
}

/** The date is left out where it is that of the first cause. */
function told({ place, start, count }: Cause, first: Finding): string {
  const often = count > 1 ? ` ${count} times` : '';
  if (start === '') return place + often;
  const time = start.slice(0, 10) === first.start?.slice(0, 10) ? start.slice(11, 19) : start;
  return `${place}${often} ${count > 1 ? 'from' : 'at'} ${time}`;
}
