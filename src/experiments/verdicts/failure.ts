/**
 * Names the failure of a command: its first failed test, or else the line with which it failed. A failure's kind is its
 * text with `#` for each word that has a digit, so that the same failure is recognized in another run.
 */

import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { hasRun, hasTests } from '#catalog/tests/results';
import { isBanner } from '#catalog/tests/runners';
import { withoutSource } from '#catalog/tests/source-lines';
import { maskSecrets } from '#common/safety/mask-secrets';
import { quoteLine } from '#common/safety/quote-line';
import { describeEnding, type FailureRecord } from '#formats/files/recording-manifest';
import type { ProcessOutcomes } from '../recording/folder.ts';
import type { Failure, Run } from '../run.ts';
import { type ReportedFailure, reportedFailures, resultsOf, tallyOf } from './reported-failures.ts';
import { timeoutIn } from './timeouts.ts';

const MAX_USUAL_KINDS = 20_000;
/** If no line is worded as a failure, the last 3 lines that passing runs do not print are quoted. */
const LAST_LINES = 3;
/** An exception with its message, or a failed assertion. Such a line says more than a test's name or a count. */
const EXPLANATION =
  /(?:Error|Exception)\b.{0,40}: \S|\bassert(?:ion)?\b.{0,200}\b(?:failed|==)|\bexpected\b|\bpanic|^E {3}/;

type Reading = Omit<Failure, 'ending' | 'isWanted'>;

export interface Judgment extends Pick<Run, 'failure' | 'failedTests' | 'tally' | 'vacuous' | 'hidden'> {
  readonly stored?: FailureRecord;
}

/** Whether two runs failed in the same way, even if only one run's failure was named with `--fails-with`. */
export function isSameFailure(a: FailureRecord, b: FailureRecord): boolean {
  const named = a.named ?? b.named;
  return (
    withoutSigns(a.kind) === withoutSigns(b.kind) ||
    // An edit may have moved the line of an assertion.
    withoutLineNumbers(a.line) === withoutLineNumbers(b.line) ||
    (named !== undefined && a.line.includes(named) && b.line.includes(named))
  );
}

export class FailureReader {
  readonly #failsWith: string | undefined;
  /** The kinds of the lines that passing runs print too. */
  readonly #usual = new Set<string>();
  /** The kinds of those usual lines that contain the `failsWith` text, such as the title of a test. */
  readonly #usualWithText = new Set<string>();

  /** @param failsWith the text of the only failure that is of interest */
  constructor(failsWith: string | undefined) {
    this.#failsWith = failsWith;
  }

  /**
   * Judges one run, and remembers the lines of a run that passed.
   * @param output what the command and its check printed
   * @param stoppedAt the index of the first line after the command was told to end, if it was
   * @param messages the known failure messages, by test name
   * @returns the judgment, with what the manifest keeps of the failure
   */
  judge(
    output: readonly string[],
    outcome: ProcessOutcomes,
    stoppedAt?: number,
    messages?: ReadonlyMap<string, string>,
  ): Judgment {
    const results = resultsOf(output);
    const tally = tallyOf(results, output);
    if (outcome.exit_status !== 0)
      return {
        ...this.#judgeFailure(reportedFailures(results, output, stoppedAt, messages), output, outcome),
        tally,
      };
    for (const line of output) {
      if (this.#usual.size < MAX_USUAL_KINDS) this.#usual.add(kindOf(line));
      if (this.#hasText(line) && this.#usualWithText.size < MAX_USUAL_KINDS)
        this.#usualWithText.add(kindOf(line));
    }
    const isSkipped = results.some(hasTests) && !results.some(hasRun);
    const vacuous = outcome.replayed ? 'replayed' : isSkipped ? 'skipped' : undefined;
    const hidden = reportedFailures(results, output, stoppedAt, messages).map(readReported);
    return {
      failure: undefined,
      failedTests: [],
      tally,
      vacuous,
      ...(hidden.length > 0 && { hidden }),
    };
  }

  #judgeFailure(
    failures: readonly ReportedFailure[],
    output: readonly string[],
    outcome: ProcessOutcomes,
  ): Omit<Judgment, 'tally'> {
    const ending = describeEnding(outcome);
    const reported = failures
      .filter(({ isTest }) => isTest || !outcome.timed_out)
      .map((one) => {
        const reading = readReported(one);
        return { one, reading, failure: this.#named(reading, one.details, ending) };
      });
    const [first] = reported;
    const read = first?.reading ?? this.#read(output, outcome);
    const ofOutput = this.#named(read, output, ending);
    const failure = reported.find((each) => each.failure.isWanted)?.failure ?? ofOutput;
    const wanted = failure.isWanted ? this.#failsWith : undefined;
    return {
      failure,
      failedTests: reported.flatMap(({ one: { name, runner, file, parents }, failure: own }) =>
        own.test === undefined
          ? []
          : { ...own, name, runner, ...(file && { file }), ...(parents && { parents }) },
      ),
      stored: {
        line: failure.line,
        is_quoted: failure.isQuoted,
        kind: quoteLine(read.kind),
        ...(wanted && { named: maskSecrets(wanted) }),
      },
      vacuous: undefined,
    };
  }

  /** If one of the lines has the wanted text, that line names the failure. */
  #named(reading: Reading, lines: readonly string[], ending: string): Failure {
    const wanted = this.#failsWith;
    if (wanted === undefined) return { ...reading, ending, isWanted: true };
    const said = withoutSource(lines).findLast(
      (line) => this.#hasText(line) && !this.#usualWithText.has(kindOf(line)),
    );
    if (said === undefined) return { ...reading, ending, isWanted: false };
    return { ...reading, line: quoteLine(said.trim()), kind: wanted, isQuoted: true, ending, isWanted: true };
  }

  #hasText(line: string): boolean {
    return this.#failsWith !== undefined && line.includes(this.#failsWith);
  }

  /** For a run in which no known runner has named a failure. */
  #read(output: readonly string[], outcome: ProcessOutcomes): Reading {
    const unusual = withoutSource(output).filter(
      (line) => /\p{L}/u.test(line) && !isBanner(line) && !this.#usual.has(kindOf(line)),
    );
    const told =
      unusual.find((line) => EXPLANATION.test(line)) ??
      unusual.find(isWordedAsFailure) ??
      (unusual.slice(-LAST_LINES).join(' | ') || undefined);
    const isQuoted = told !== undefined && !outcome.timed_out;
    const line = isQuoted
      ? told.trim()
      : `the ${outcome.check_failed ? 'check' : 'command'} ${describeEnding(outcome)}`;
    const timeout = outcome.timed_out
      ? { isTimeout: true, limitMs: 1_000 * outcome.timed_out }
      : timeoutIn(line);
    return { line: quoteLine(line), kind: withoutSigns(kindOf(line)), isQuoted, ...timeout };
  }
}

function readReported({ name, message, isTest, hang }: ReportedFailure): Reading {
  // The file and line of an assertion tell it from another assertion with the same words.
  const place = /^[\w.-]{1,100}:\d+/.exec(message)?.[0] ?? '';
  const timeout = hang ? { isTimeout: hang.isTimeout } : timeoutIn(message);
  // Go prints a place for each `t.Fatal`, whose words often vary with a loop's values, so those words are left out.
  const words = place.includes('.go:') && !hang ? (timeout.isTimeout ? 'timeout' : '') : kindOf(message);
  return {
    line: quoteLine(`${name}: ${message}${hang?.detail ?? ''}`),
    kind: withoutSigns(`${name} ${place} ${words}`),
    isQuoted: true,
    ...(isTest && { test: quoteLine(name) }),
    ...timeout,
  };
}

function withoutLineNumbers(line: string): string {
  return line.replace(/(\.[a-z]{1,4}):\d{1,9}/g, '$1');
}

/** Makes `[ #, # ]` the same as `[]`: how many numbers an assertion prints depends on their values. */
function withoutSigns(kind: string): string {
  return kind
    .split(' ')
    .filter((word) => /[\p{L}\d]/u.test(word))
    .join(' ');
}

function kindOf(line: string): string {
  return line
    .trim()
    .split(' ')
    .map((word) => (/\d/.test(word) ? '#' : word))
    .join(' ');
}
