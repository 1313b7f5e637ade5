/**
 * Finds the failures that a log record states after its start. Output without a header is joined to the record logged
 * before it, so the first line of a record need not tell what its further lines say.
 *
 * A known problem is a phrase that the catalog of failure patterns marks as bad. A quote is the text that an answer
 * shows for a record. The shape of a line is a hash of its text without the variable words.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { catalogMatcher } from '#catalog/signals/catalog-matcher';
import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { reportedWording } from '#catalog/signals/reported-wording';
import type { SignalMatch } from '#catalog/signals/signal';
import { maskSecrets } from '#common/safety/mask-secrets';
import { isProblem, type Level, type LogEvent } from '#formats/logs/event';
import { levelInside, levelOfMessage } from '#formats/logs/parsers/text/levels';
import { errorLine, isCauseLine, isTraceFiller, parseStackTrace } from '#formats/logs/stack-trace';
import { shapeOf } from '#formats/logs/templates/shape';

export interface FailureLine {
  /** The line's distance from the first line of the record. It is 0 for a later part of a long message. */
  readonly offset: number;
  /** Not masked, unless it is an excerpt. */
  readonly text: string;
  /** The level that the line itself states. A part of a message, or an indented detail line, has its record's level. */
  readonly level: Level | undefined;
  /** The class of the exception that the line names. */
  readonly exception: string | undefined;
  readonly isKnownProblem: boolean;
}

/** A long text is searched in windows of this size, which overlap by the length of any phrase. */
const WINDOW = { chars: 120, step: 60 };
const EXCERPT_CHARS = 300;
/** A quote shows about this much of a message. */
const START_CHARS = 580;
/** A line's level is looked for among this many of its first words. */
const LEVEL_WORDS = 3;
const MAX_SHAPES = 50_000;
const EXCEPTION_CLASS = /\b[A-Z][A-Za-z\d]{1,80}(?:Exception|Error)(?=: |$)/;

/** The further lines of a record that are worded as a failure or state a known problem. Stack frames are left out. */
export function failureLinesOf(event: LogEvent): FailureLine[] {
  const { rest = [] } = event.own ?? event;
  let problems: SignalMatch[] | undefined;
  const lines: FailureLine[] = [];
  for (const [i, line] of rest.entries()) {
    if (line === '' || isTraceFiller(line, rest[i - 1])) continue;
    // The lines around a phrase may show that it is a heading or quoted data.
    if (mayStateProblem(line)) problems ??= catalogMatcher().match(event).filter(statesProblem);
    const isKnownProblem = problems?.some(({ lineOffset }) => lineOffset === i + 1) === true;
    if (isKnownProblem || reportsFailure(line))
      lines.push(describe(line, i + 1, isKnownProblem, event.level));
  }
  return lines;
}

/**
 * The worst failure in a record that neither its start nor its stack trace tells. In a record that is already a warning
 * or an error, wording alone is not enough, since the further lines usually just explain the first.
 */
export function innerFailureOf(
  event: LogEvent,
  lines: readonly FailureLine[] = failureLinesOf(event),
): FailureLine | undefined {
  if (lines.length === 0) return lateFailureOf(event);
  const trace = parseStackTrace(event);
  const { rest = [] } = event.own ?? event;
  const isTraced = trace !== undefined && (trace.frame !== undefined || trace.cause !== trace.exception);
  const errorOffset = errorLine(event);
  const isTold = ({ offset, text }: FailureLine): boolean => {
    const line = rest[offset - 1] ?? '';
    if (offset === errorOffset || text === event.message) return true;
    const isOfTrace = [trace?.exception, trace?.cause].some((part) => part && line.trim().startsWith(part));
    return isTraced
      ? isOfTrace || isCauseLine(line) || /^\s/.test(line)
      : isOfTrace && isProblem(event.level);
  };
  const untold = lines.filter((line) => !isTold(line));
  const worst =
    untold.find(
      ({ exception, level }) =>
        exception !== undefined || (level !== event.level && (level === 'error' || level === 'fatal')),
    ) ?? untold.find(({ isKnownProblem }) => isKnownProblem);
  return worst ?? (isTraced || isProblem(event.level) ? undefined : untold[0]);
}

/** The failure that only the later part of an ordinary record's message states. */
function lateFailureOf(event: LogEvent): FailureLine | undefined {
  const { message, level } = event;
  if (message.length <= START_CHARS || isProblem(level) || !statesFailure(message)) return undefined;
  if (statesFailure(message.slice(0, START_CHARS)) || parseStackTrace(event)?.frame) return undefined;
  return { ...describe(message, 0, mayStateProblem(message), level), level };
}

function describe(
  line: string,
  offset: number,
  isKnownProblem: boolean,
  recordLevel: Level | undefined,
): FailureLine {
  const text = withoutQuietStart(line.trim());
  const [exception] = EXCEPTION_CLASS.exec(text) ?? [];
  const isDetail = /^\s/.test(line) && exception === undefined && !isKnownProblem;
  const level =
    levelOfMessage(text) ?? levelInside(text, LEVEL_WORDS) ?? (isDetail ? recordLevel : undefined);
  return { offset, text, level, exception, isKnownProblem };
}

/** The whole text, or an excerpt around its failure if the failure comes too late for a quote to show it. */
function withoutQuietStart(text: string): string {
  if (text.length <= START_CHARS || statesFailure(text.slice(0, START_CHARS))) return text;
  // An excerpt may lack the name that shows a value to be secret.
  const masked = maskSecrets(text);
  for (let at = 0; at < masked.length; at += WINDOW.step) {
    if (!statesFailure(masked.slice(at, at + WINDOW.chars))) continue;
    const start = at + 1 + masked.slice(at, at + WINDOW.step / 2).indexOf(' ');
    return `…${masked.slice(start, at + EXCERPT_CHARS)}`;
  }
  return text;
}

/** Whether a line is worded as a failure, other than in a heading or the value of a setting. */
export function reportsFailure(text: string): boolean {
  return isWordedAsFailure(text) && (text.length > START_CHARS || isWordedAsFailure(reportedWording(text)));
}

/** `lines` without the first line that contains each of `texts`, such as the exception and the cause of the record. */
export function linesBeyond(
  lines: readonly FailureLine[],
  texts: readonly (string | undefined)[],
): FailureLine[] {
  const told = texts.map((part) => part && lines.find(({ text }) => text.includes(part)));
  return lines.filter((line) => !told.includes(line));
}

/** Whether a line is worded as a failure, or has a phrase of a known problem. */
export function statesFailure(text: string): boolean {
  return isWordedAsFailure(text) || mayStateProblem(text);
}

function statesProblem({ signal }: SignalMatch): boolean {
  return loadCatalog().signals.get(signal)?.tone === 'bad';
}

/** By the shape of a line, whether it has a phrase of a known problem. */
const problemShapes = new Map<number, boolean>();

function mayStateProblem(line: string): boolean {
  const shape = shapeOf(line);
  let isStated = problemShapes.get(shape);
  if (isStated === undefined) {
    isStated = catalogMatcher().match({ raw: line, message: line, rest: undefined }).some(statesProblem);
    if (problemShapes.size >= MAX_SHAPES) problemShapes.clear();
    problemShapes.set(shape, isStated);
  }
  return isStated;
}
