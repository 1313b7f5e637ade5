/** Names the failure of a command: its first failed test, or else the line with which it failed. */

import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { OutputReader } from '#catalog/tests/output-reader';
import { isOfCommand } from '#catalog/tests/results';
import { isBanner } from '#catalog/tests/runners';
import { maxBy } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { describeEnding } from '#formats/files/recording-manifest';
import { isFrame } from '#formats/logs/stack-trace';
import type { CommandOutcome } from './recording/recorder.ts';

const MAX_USUAL_KINDS = 20_000;
/** Of a run's output, the start and the end are kept, up to this many lines. */
const MAX_LINES = 5_000;
/** If no line is worded as a failure, this many at the end are quoted. */
const LAST_LINES = 3;
/** An exception with its message, or a failed assertion. It says more than the name of the test or a count. */
const EXPLANATION =
  /(?:Error|Exception)\b.{0,40}: \S|\bassert(?:ion)?\b.{0,200}\b(?:failed|==)|\bexpected\b|\bpanic|^E {3}/;

export interface Failure {
  /** Masked. */
  readonly line: string;
  /** The same for lines that differ only in their numbers and ids. */
  readonly kind: string;
  /** Whether the command printed it. Otherwise it tells how the command ended. */
  readonly isQuoted: boolean;
  /** Whether it is the failure that is looked for. Any is, unless one was named. */
  readonly isWanted: boolean;
}

export class FailureReader {
  readonly #failsWith: string | undefined;
  /** The kinds of the lines that passing runs print too. */
  readonly #usual = new Set<string>();
  #output: string[] = [];

  constructor(failsWith: string | undefined) {
    this.#failsWith = failsWith;
  }

  /** Takes a line that the command printed. */
  add(line: string): void {
    if (this.#output.push(line) > MAX_LINES) this.#output.splice(MAX_LINES / 2, MAX_LINES / 4);
  }

  /** Judges a run by the lines since the last. Undefined if it passed. */
  read(outcome: CommandOutcome): Failure | undefined {
    const output = this.#output;
    this.#output = [];
    if (outcome.exit_status === 0) {
      for (const line of output) if (this.#usual.size < MAX_USUAL_KINDS) this.#usual.add(kindOf(line));
      return undefined;
    }
    const wanted = this.#failsWith;
    const named = wanted === undefined ? undefined : output.findLast((line) => line.includes(wanted));
    if (named !== undefined)
      return { line: quoteLine(named.trim()), kind: wanted ?? '', isQuoted: true, isWanted: true };
    const test = outcome.timed_out ? undefined : firstFailedTest(output);
    if (test !== undefined) return { ...test, isQuoted: true, isWanted: wanted === undefined };
    const own = output.filter(
      (line) => /\p{L}/u.test(line) && !isFrame(line) && !isBanner(line) && !this.#usual.has(kindOf(line)),
    );
    const told =
      own.find((line) => EXPLANATION.test(line)) ??
      own.find(isWordedAsFailure) ??
      (own.slice(-LAST_LINES).join(' | ') || undefined);
    const line = outcome.timed_out
      ? `the command did not end within ${outcome.timed_out} s`
      : (told?.trim() ?? `the command ${describeEnding(outcome)}`);
    return {
      line: quoteLine(line),
      kind: kindOf(line),
      isQuoted: told !== undefined && !outcome.timed_out,
      isWanted: wanted === undefined,
    };
  }
}

/** Undefined if no known runner names one. */
function firstFailedTest(output: readonly string[]): Pick<Failure, 'line' | 'kind'> | undefined {
  const reader = new OutputReader();
  for (const [line, text] of output.entries()) reader.add({ texts: [text], line });
  const failures = reader
    .results()
    .flatMap((results) => results.failures)
    .filter((failure) => (isOfCommand(failure) ? failure.unit !== 'job' && failure.message !== '' : true));
  const first = maxBy(failures, ({ line }) => -line);
  if (first === undefined) return undefined;
  const { name, message, output: printed } = first;
  const told = message || printed.at(-1) || 'failed';
  // The place of an assertion tells it from another with the same words.
  const place = /^[\w.-]{1,100}:\d+/.exec(told)?.[0] ?? '';
  return { line: quoteLine(`${name}: ${told}`), kind: `${name} ${place} ${kindOf(told)}` };
}

function kindOf(line: string): string {
  return line
    .trim()
    .split(' ')
    .map((word) => (/\d/.test(word) ? '#' : word))
    .join(' ');
}
