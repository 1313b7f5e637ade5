/** The failures that test runners have named in the output of a run. */

import { OutputReader } from '#catalog/tests/output-reader';
import { isOfCommand, type TestResults } from '#catalog/tests/results';

export interface ReportedFailure {
  readonly name: string;
  readonly message: string;
  /** False for a failure of the runner or the build. */
  readonly isTest: boolean;
  readonly file: string | undefined;
  /** The lines about it. */
  readonly details: readonly string[];
}

export function resultsOf(output: readonly string[]): TestResults[] {
  const reader = new OutputReader();
  for (const [line, text] of output.entries()) reader.add({ texts: [text], line });
  return reader.results();
}

/** In the order in which they were first named. */
export function reportedFailures(output: readonly string[]): ReportedFailure[] {
  return resultsOf(output)
    .flatMap(({ failures }) => failures)
    .filter((failure) => !isOfCommand(failure) || (failure.unit !== 'job' && failure.message !== ''))
    .sort((a, b) => a.line - b.line)
    .map((failure) => ({
      name: failure.name,
      message: failure.message || failure.output.at(-1) || 'failed',
      isTest: !isOfCommand(failure),
      file: /^(\S{1,300}\.(?:py|[cm]?[jt]sx?))(?:$|::| > )/.exec(failure.name)?.[1],
      details: (failure.details ?? []).map((line) => output[line] ?? ''),
    }));
}
