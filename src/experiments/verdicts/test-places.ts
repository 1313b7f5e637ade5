/** Finds the file and the enclosing groups of a failed test, from what its runner printed around the failure. */

import { fileURLToPath } from 'node:url';
import type { TestFailure } from '#catalog/tests/results';
import { orUndefined } from '../machine/or-undefined.ts';
import type { FailedTest } from '../run.ts';

const SCRIPT = String.raw`[^\s(][^()]{0,300}?\.[cm]?[jt]sx?`;
const IN_NAME = /^(?:\|[^|]{1,100}\| )?(.{1,300}?\.(?:py|[cm]?[jt]sx?))(?:$|::| > )/;
const NODE_HEADING = /^test at (.{1,400}):\d{1,9}:\d{1,9}$/;
const JEST_HEADING = /^ ?FAIL {1,3}(?:\S{1,100} {1,3}(?=\S))??(\S{1,300}\.[cm]?[jt]sx?)(?: \(|$)/;
const TAP_FIELD = /^(?:location: '(.{1,400}):\d{1,9}:\d{1,9}'|fileName: (.{1,400}))$/;
const MOCHA_TIMEOUT = new RegExp(String.raw`ensure it resolves\. \((${SCRIPT})\)$`);
const FRAME = new RegExp(
  String.raw`^(?:at (?:[^()]{1,200} \()?|\u203a )?(${SCRIPT}):\d{1,9}(?::\d{1,9}\)?)?$`,
);
const GO_PACKAGE = /^FAIL\t(\S{1,400})\t|"Action":"fail","Package":"([^"]{1,400})"/;
const OF_TESTS = /(?:^|[/._-])(?:test|spec)s?[/._-]/;
const OF_HELPERS = /(?:^|[/._-])(?:helper|util|fixture|support|setup|common)s?[/._-]/;
const OPENS_GROUP = /^(?:▶|# Subtest:) (.{1,400})$/;

export function placeOf(
  runner: string,
  { name, line, details = [] }: Pick<TestFailure, 'name' | 'line' | 'details'>,
  output: readonly string[],
): Pick<FailedTest, 'file' | 'parents'> {
  const first = (texts: readonly (string | undefined)[], pattern: RegExp): string | undefined =>
    texts
      .values()
      .map((text) =>
        pattern
          .exec(text?.trim() ?? '')
          ?.slice(1)
          .find(Boolean),
      )
      .find(Boolean);
  const own = details.map((at) => output[at] ?? '');
  const parents = runner === 'node --test' || runner === 'TAP' ? parentsAt(line, output) : [];
  // The runner `tap` makes each file a test, so the outermost group may be the file.
  const ofTap = first(parents.slice(0, 1), IN_NAME);
  const above = details.map((at) => output[at - 1]);
  const finders: Readonly<Record<string, () => string | undefined>> = {
    'node --test': () => first(above, NODE_HEADING),
    TAP: () => ofTap ?? first(own, TAP_FIELD),
    Jest: () => first(output.slice(0, line).reverse(), JEST_HEADING),
    Mocha: () => first(own, MOCHA_TIMEOUT) ?? fileInFrames(own),
    AVA: () => fileInFrames(own),
    'go test': () => first(output.slice(line), GO_PACKAGE),
  };
  const file = finders[runner]?.() ?? first([name], IN_NAME);
  return { ...(file && { file }), ...(parents.length > 0 && { parents: parents.slice(ofTap ? 1 : 0) }) };
}

/** The outermost stack frame's file that is named like a test file. An error from a callback may have no such frame. */
function fileInFrames(lines: readonly string[]): string | undefined {
  return lines
    .flatMap((line) => FRAME.exec(line.trim())?.[1] ?? [])
    .map((file) => orUndefined(() => fileURLToPath(file)) ?? file.replace('file://', ''))
    .findLast((file) => {
      const end = file.split('/').slice(-4).join('/');
      return OF_TESTS.test(end) && !OF_HELPERS.test(end) && !/node_modules|^node:/.test(file);
    });
}

/** The titles of the groups that are open at a line, the outermost first. */
function parentsAt(line: number, output: readonly string[]): string[] {
  const indentOf = (text = ''): number => text.length - text.trimStart().length;
  const parents: string[] = [];
  for (let [at, indent] = [line - 1, indentOf(output[line])]; at >= 0 && indent > 0; at--) {
    const title = OPENS_GROUP.exec(output[at]?.trim() ?? '')?.[1];
    if (title === undefined || indentOf(output[at]) >= indent) continue;
    parents.unshift(title);
    indent = indentOf(output[at]);
  }
  return parents;
}
