/**
 * Compiles and applies `patterns/runners.yaml`, which describes the output of test runners such as pytest. A
 * runner's *marker* is text that identifies its output. Its other regular expressions give a line a *role*, such as
 * `pass` or `fail`. A *dialect* is extra code for a runner whose lines need context.
 */

import { loadCatalog } from '../patterns/load-catalog.ts';
import { parseRegexEntry } from '../patterns/regex-entry.ts';
import type { RunnerEntry } from '../patterns/runner-schema.ts';

export interface Runner extends Omit<RunnerEntry, 'marker' | 'lines' | 'names'> {
  readonly marker: RegExp;
  readonly lines: readonly { readonly role: string; readonly regex: RegExp }[];
  readonly names: Runner['lines'];
}

/** A line's role, and what the regular expression for that role captured. */
export interface RunnerLine {
  readonly role: string;
  readonly text: string;
  readonly groups: Partial<Record<'name' | 'message' | 'seconds' | 'ms' | 'total', string>>;
  /** Set by a dialect: an id that all lines about one failure share, however they name the test. */
  readonly key?: string;
  /** From a dialect: the name of a test that was shown as passed, and has failed after all. */
  readonly revoked?: string | undefined;
}

export const SUITE_SEPARATOR = ' › ';

/** Of a longer line, only the start is read. */
export const MAX_LINE_CHARS = 2_000;

let compiled: Runner[] | undefined;

export function runners(): Runner[] {
  compiled ??= loadCatalog().runners.map((entry) => ({
    ...entry,
    marker: compile(entry.marker),
    lines: compileRoles(entry.lines),
    names: compileRoles(entry.names),
  }));
  return compiled;
}

export function runnerNamed(name: string): Runner {
  const runner = runners().find((other) => other.name === name);
  if (runner === undefined) throw new RangeError(`runners.yaml has no runner "${name}"`);
  return runner;
}

function compileRoles(entries: readonly Record<string, string>[]): Runner['lines'] {
  return entries.flatMap(Object.entries<string>).map(([role, regex]) => ({ role, regex: compile(regex) }));
}

function compile(entry: string): RegExp {
  const { source = '', flags } = parseRegexEntry(entry) ?? {};
  return RegExp(source, flags);
}

/** @param texts the readings of one line, without indentation: as written, and without its header */
export function matchLine(
  { lines }: Pick<Runner, 'lines'>,
  texts: readonly string[],
): RunnerLine | undefined {
  for (const text of texts)
    for (const { role, regex } of lines) {
      const match = regex.exec(text);
      if (!match) continue;
      const { suite, ...groups } = match.groups ?? {};
      if (suite !== undefined) groups.name = `${suite}${SUITE_SEPARATOR}${groups.name}`;
      return { role, text, groups };
    }
  return undefined;
}

/** The test that a line names as passed or as skipped. */
export function matchName({ names }: Runner, texts: readonly string[]): RunnerLine | undefined {
  return matchLine({ lines: names }, texts);
}

/** Whether some text shows that a runner or a job wrote it. */
export function hasRunnerMarker(text: string): boolean {
  return runners().some(({ marker }) => marker.test(text));
}

/** Whether a line is one with which a runner names a failed test. */
export function namesFailedTest(line: string): boolean {
  return runners().some((runner) => matchLine(runner, [line.trim()])?.role === 'fail');
}

/** The heading of a section, such as `=== FAILURES ===`. */
export function isBanner(line: string): boolean {
  return /[=_⎯─-]{5}/.test(line);
}
