/**
 * Removes the timestamp that a CI service puts before each line of a job, and parses the rest of the line.
 * All such records get the format `ci`. The runner is the CI service's program that executes the job.
 */

import { isContinuation, unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import type { FormatRow } from './rows/row.ts';

export const CI = 'ci';

/** GitLab's stream number, `O` or `E` for its kind, and `+` if the text was written to the end of the line before. */
const GITLAB = /^\S{19}\.\d{6}Z [\da-f]{2,3}[OE](?:[ +]|$)/;
/** GitHub Actions and Azure Pipelines. .NET programs write the same. */
const GITHUB = /^\S{19}\.\d{7}Z(?: |$)/;
/** Jenkins's Timestamper in a pipeline's log, and with the time of day or the elapsed time. Programs write these too. */
const JENKINS = /^(?:\[\S{19}\.\d{3}Z\](?: |$)|\d\d:\d\d:\d\d(?:\.\d{3})?(?: {2}|$))/;
/** Lines that only a runner writes. */
const RUNNER_LINE =
  /^(?:##\[|Current runner version: |\[Pipeline\] |Started by (?:user|timer|upstream|an SCM)|Finished: [A-Z_]{7,9}$|Building (?:remotely on|in workspace) )/;
const OWN_TIME = /^(?:\[?\d{4}[-/]\d\d[-/]|[IWEF]\d{4} |t\w{0,8}=\d|\{")/;

/** Notes that the file is the log of a job, so that timestamps which a program could have written are the runner's. */
function noteJob(context: FormatContext): void {
  context.selfTimed = (context.selfTimed ?? new Set<string>()).add(CI);
}

function readJobLine(text: string, _end: number, context: FormatContext): ReadResult {
  const gitlab = GITLAB.exec(text)?.[0];
  const github = GITHUB.exec(text)?.[0];
  const prefix = gitlab ?? github ?? JENKINS.exec(text)?.[0];
  if (prefix === undefined || (context.depth > 0 && gitlab === undefined)) return undefined;
  const line = text.slice(prefix.length);
  if (RUNNER_LINE.test(line) || (github !== undefined && isContinuation(line))) noteJob(context);
  if (gitlab === undefined && !context.selfTimed?.has(CI) && !OWN_TIME.test(line)) return undefined;
  const event = unwrap(line, CI, { timeMs: context.time.ms }, context);
  if (prefix.endsWith('+')) context.continues = true;
  return event;
}

/** Whether GitLab marks a line as the rest of the line before it. */
export function isAppended(raw: string): boolean {
  return GITLAB.exec(raw)?.[0].endsWith('+') === true;
}

/** Whether a line is one that only a runner writes. */
export function isRunnerLine(text: string): boolean {
  return RUNNER_LINE.test(text);
}

/** Jenkins does not stamp its own lines. They are noted, and left to the other formats. */
export function noteRunnerLine(text: string, context: FormatContext): void {
  if (RUNNER_LINE.test(text)) noteJob(context);
}

const SAMPLE = { time: '2024-01-15T10:30:45.123Z', level: 'error', message: 'boom' } as const;

export const CI_FORMATS: readonly (LogFormat | FormatRow)[] = [
  {
    name: 'ci-stamp',
    after: 'time',
    parse: readJobLine,
    samples: [
      { ...SAMPLE, text: '2024-01-15T10:30:45.1230000Z ##[error]boom' },
      { ...SAMPLE, text: '2024-01-15T10:30:45.123000Z 01E [ERROR] boom' },
    ],
  },
  {
    name: 'jenkins',
    after: 'bracketed-time',
    parse: readJobLine,
    samples: [{ ...SAMPLE, text: '[2024-01-15T10:30:45.250Z] 2024-01-15 10:30:45,123 ERROR boom' }],
  },
  {
    name: 'buildkite',
    family: CI,
    pattern: /\u001b_bk;t=(?<time>\d{13})\u0007/y,
    rest: 'line',
    samples: [{ ...SAMPLE, text: '\u001b_bk;t=1705314645123\u0007[ERROR] boom' }],
  },
  // `gh run view --log`: job, step and the runner's timestamp. The log of each step starts with a byte order mark.
  {
    name: 'github-actions',
    family: CI,
    pattern:
      /(?<node>[^ \t][^\t]{0,255})\t(?<component>[^\t]{1,256})\t\uFEFF?(?<time>\d{4}-\d\d-\d\dT[\d:]{8}\.\d{7}Z)(?: |$)/y,
    rest: 'line',
    samples: [
      { ...SAMPLE, text: 'build\tRun tests\t2024-01-15T10:30:45.1230000Z ##[error]boom', node: 'build' },
    ],
  },
];
