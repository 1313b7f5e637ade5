import { cutText, quoteLine } from '../../safety/quote-line.ts';
import type { Analysis, Finding, Unexplained } from '../finding.ts';
import { ORDERLY_STOP } from '../timeline/turns-of.ts';
import { otherCauses, placeOf } from './other-causes.ts';
import { timeSpan } from './time-span.ts';

/** What an omission calls the findings that `check` or `nodes` left out. */
export const OUTSIDE = 'findings outside the areas or nodes asked for';

/** Most other causes that a verdict names. */
const MOST_OTHERS = 5;
const MOST_CONSEQUENCES = 2;
const MOST_WORDS_CHARS = 100;
const PROBABLE = 0.5;

/** So many errors of a node, and such a share of its lines, are worth a word where nothing was found. */
const MANY_ERRORS = 20;
const MANY_SHARE = 0.05;
const MANY_WARNINGS = 100;
const NEARLY_ALL = 0.9;

/**
 * Two or three sentences that answer "what broke first, where, when, how sure, and what to do", for a reader who stops
 * after them. At most about `most` characters: fewer other causes are named where there is less room, none is cut.
 */
export function verdictOf(analysis: Analysis, most = 800): string {
  const { findings } = analysis;
  const grave = findings.filter(isInVerdict);
  const roots = grave.filter((finding) => finding.role === 'root-cause');
  const [first, ...others] = roots.length > 0 ? roots : grave;
  if (first === undefined) return nothingSure(analysis);
  const what = `${sure(first)}: ${first.title} (${placeOf(first)}${timeSpan(first)}, confidence ${first.confidence.toFixed(2)}${again(first, others)}).`;
  const [advice] = first.recommendations ?? [];
  const act = advice === undefined ? '' : ` Do first: ${advice}.`;
  const open = outlasting(first, grave);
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
  return open.length === 0
    ? ''
    : ` Not over when the logs end: ${open.map(({ title }) => title).join('; ')}.`;
}

/** The gravest of what a cause brought about. */
function ledTo(cause: Finding, grave: readonly Finding[]): string {
  const titles = grave.flatMap(({ caused_by, title }) => (caused_by?.includes(cause.id) ? title : []));
  return titles.length === 0 ? '' : ` What followed: ${titles.slice(0, MOST_CONSEQUENCES).join('; ')}.`;
}

/** Where no finding is grave: what was read, what speaks against health all the same, and what was taken for planned. */
function nothingSure(analysis: Analysis): string {
  const { summary, findings, unexplained } = analysis;
  const lead = findings.find(({ severity }) => severity === 'low');
  const read = whatWasRead(analysis);
  const unsure = lead
    ? ` Unsure: ${lead.title} (${lead.pattern}, confidence ${lead.confidence.toFixed(2)}).`
    : '';
  if (unexplained) return `${repeated(unexplained)} No known failure fits it well.${unsure}`;
  const rest = plannedStops(analysis) || loudNodes(summary);
  if (lead) return `No sure failure${read}.${unsure}${rest}`;
  const minor =
    findings.length === 0 ? '' : `; ${findings.length} minor observation${findings.length === 1 ? '' : 's'}`;
  return `No failure${read}${minor}.${rest}`;
}

function repeated({ node, start, count, file, line, words }: Unexplained): string {
  const like = words === undefined ? '' : `, "${cutText(quoteLine(words, 800), MOST_WORDS_CHARS)}"`;
  return `Read ${file}:${line} first: at ${start} ${node} began to repeat a complaint (${count} lines${like}).`;
}

function whatWasRead({ summary, omissions }: Analysis): string {
  const count = summary.nodes.length;
  const nodes = count === 0 ? '' : ` of ${count} node${count === 1 ? '' : 's'}`;
  const span = summary.start ? ` between ${summary.start} and ${summary.end ?? 'the end'}` : '';
  const outside = omissions?.find(({ what }) => what === OUTSIDE)?.count;
  const elsewhere =
    outside === undefined ? '' : ` of the areas or nodes asked for (${outside} findings outside of them)`;
  return `${elsewhere} found in ${summary.events} records${nodes}${span}`;
}

function plannedStops({ timeline = [] }: Analysis): string {
  const stopped = new Set(
    timeline.flatMap(({ event, node }) => (event.startsWith(ORDERLY_STOP) ? [node] : [])),
  );
  if (stopped.size === 0) return '';
  const names = [...stopped].slice(0, 4).join(', ');
  return ` Taken for planned: orderly stops of ${names}${stopped.size > 4 ? ` and ${stopped.size - 4} more` : ''}.`;
}

/** Errors in numbers that no finding accounts for: who logged them, so that the reader does not take silence for health. */
function loudNodes({ nodes }: Analysis['summary']): string {
  const loud = nodes
    .filter(({ errors, lines }) => errors >= MANY_ERRORS && errors >= lines * MANY_SHARE)
    .sort((a, b) => b.errors - a.errors)
    .slice(0, 3)
    .map(({ node, errors }) => `${node} (${errors})`);
  if (loud.length > 0) return ` No known failure fits the errors of ${loud.join(', ')}: read them first.`;
  const warning = nodes
    .filter(({ warnings, lines }) => warnings >= MANY_WARNINGS && warnings >= lines * NEARLY_ALL)
    .slice(0, 3)
    .map(({ node, warnings }) => `${node} (${warnings})`);
  return warning.length === 0
    ? ''
    : ` No known failure fits the warnings of ${warning.join(', ')}, which are nearly all that they wrote: read them first.`;
}

function again(first: Finding, others: readonly Finding[]): string {
  const count = others.filter((other) => placeOf(other) === placeOf(first)).length;
  return count === 0 ? '' : `; ${count} more like it`;
}

function sure(finding: Finding): string {
  if (finding.confidence >= 0.8) return 'Root cause';
  return finding.confidence >= PROBABLE ? 'Probable root cause' : 'Possible root cause';
}
