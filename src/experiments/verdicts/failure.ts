/** Names the failure of a command: its first failed test, or else the line with which it failed. */

import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { OutputReader } from '#catalog/tests/output-reader';
import { hasRun, hasTests, isOfCommand, type TestResults } from '#catalog/tests/results';
import { isBanner } from '#catalog/tests/runners';
import { withoutSource } from '#catalog/tests/source-lines';
import { maxBy } from '#common/collections';
import { maskSecrets } from '#common/safety/mask-secrets';
import { quoteLine } from '#common/safety/quote-line';
import { describeEnding, type FailureRecord } from '#formats/files/recording-manifest';
import type { ProcessOutcomes } from '../recording/folder.ts';
import type { Failure, Run } from '../run.ts';

const MAX_USUAL_KINDS = 20_000;
/** If no line is worded as a failure, this many at the end are quoted. */
const LAST_LINES = 3;
/** An exception with its message, or a failed assertion. It says more than the name of the test or a count. */
const EXPLANATION =
  /(?:Error|Exception)\b.{0,40}: \S|\bassert(?:ion)?\b.{0,200}\b(?:failed|==)|\bexpected\b|\bpanic|^E {3}/;

export interface Judgment extends Pick<Run, 'failure' | 'vacuous'> {
  readonly stored?: FailureRecord;
}

/** Whether two runs failed in the same way, whether or not a search has named the failure of one. */
export function isSameFailure(a: FailureRecord, b: FailureRecord): boolean {
  const named = a.named ?? b.named;
  return a.kind === b.kind || (named !== undefined && a.line.includes(named) && b.line.includes(named));
}

export class FailureReader {
  readonly #failsWith: string | undefined;
  /** The kinds of the lines that passing runs print too. */
  readonly #usual = new Set<string>();
  /** Those among them that had the wanted text, such as the title of a test. */
  readonly #usualWithText = new Set<string>();

  /** @param failsWith the text of the only failure that is of interest */
  constructor(failsWith: string | undefined) {
    this.#failsWith = failsWith;
  }

  /** @param output what the command and its check printed @returns also what the manifest keeps of the failure */
  judge(output: readonly string[], outcome: ProcessOutcomes): Judgment {
    if (outcome.exit_status !== 0) {
      const [wanted, read] = [this.#failsWith, this.#read(output, outcome)];
      const said = withoutSource(output).findLast(
        (line) => this.#hasText(line) && !this.#usualWithText.has(kindOf(line)),
      );
      const named = said === undefined ? undefined : { line: quoteLine(said.trim()), isQuoted: true };
      const { line, isQuoted } = named ?? read;
      const kind = named && wanted ? wanted : read.kind;
      const isWanted = wanted === undefined || named !== undefined;
      return {
        failure: { line, kind, isQuoted, isWanted, ending: describeEnding(outcome) },
        stored: {
          line,
          is_quoted: isQuoted,
          kind: quoteLine(read.kind),
          ...(named && wanted && { named: maskSecrets(wanted) }),
        },
        vacuous: undefined,
      };
    }
    for (const line of output) {
      if (this.#usual.size < MAX_USUAL_KINDS) this.#usual.add(kindOf(line));
      if (this.#hasText(line) && this.#usualWithText.size < MAX_USUAL_KINDS)
        this.#usualWithText.add(kindOf(line));
    }
    const results = resultsOf(output);
    const isSkipped = results.some(hasTests) && !results.some(hasRun);
    return { failure: undefined, vacuous: outcome.replayed ? 'replayed' : isSkipped ? 'skipped' : undefined };
  }

  #hasText(line: string): boolean {
    return this.#failsWith !== undefined && line.includes(this.#failsWith);
  }

  #read(output: readonly string[], outcome: ProcessOutcomes): Pick<Failure, 'line' | 'kind' | 'isQuoted'> {
    const test = outcome.timed_out ? undefined : firstFailedTest(output);
    if (test !== undefined) return { ...test, isQuoted: true };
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
    return { line: quoteLine(line), kind: kindOf(line), isQuoted };
  }
}

function resultsOf(output: readonly string[]): TestResults[] {
  const reader = new OutputReader();
  for (const [line, text] of output.entries()) reader.add({ texts: [text], line });
  return reader.results();
}

/** Undefined if no known runner names one. */
function firstFailedTest(output: readonly string[]): Pick<Failure, 'line' | 'kind'> | undefined {
  const failures = resultsOf(output)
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
