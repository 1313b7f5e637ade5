/** The answer of a search as JUnit XML, which CI systems show as test results. */

import { cleanText, foldLines } from '#common/safety/clean-text';
import { escapeMarkup } from '#common/safety/markup';
import { byMargin, type SearchAnswer } from './search-answer.ts';
import { describeIntolerance, describeUnconfirmed, linesOf } from './search-text.ts';

const SUITE = 'dsdebug provoke';

interface TestCase {
  readonly name: string;
  /** Undefined if it has passed. */
  readonly element: 'failure' | 'skipped' | 'error' | undefined;
  readonly message: string;
  readonly lines?: readonly string[];
}

/**
 * A proved failure is a failed test case, and an intolerant or unconfirmed failure a skipped one. If nothing was
 * proved, one further test case stands for the search itself.
 */
export function renderJunit({
  verdict,
  outcome,
  seconds,
  failures,
  intolerant,
  unconfirmed,
}: SearchAnswer): string {
  const element = outcome === 'nothing found' ? undefined : outcome === 'inconclusive' ? 'skipped' : 'error';
  const cases: TestCase[] = [
    ...failures.toSorted(byMargin).map((finding): TestCase => {
      const { test, failure, late, order } = finding;
      return {
        name: test ?? failure,
        element: 'failure',
        message: late ?? order ?? failure,
        lines: [failure, ...linesOf(finding)],
      };
    }),
    ...intolerant.map(
      (one): TestCase => ({
        name: one.test ?? one.failure,
        element: 'skipped',
        message: describeIntolerance(one),
      }),
    ),
    ...unconfirmed.map(
      (one): TestCase => ({
        name: one.test ?? one.failure,
        element: 'skipped',
        message: describeUnconfirmed(one),
      }),
    ),
    ...(outcome === 'found' ? [] : [{ name: 'the search', element, message: verdict } as const]),
  ];
  const count = (wanted: TestCase['element']): number => cases.filter((one) => one.element === wanted).length;
  const totals = `tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="${seconds}"`;
  // A report file begins with a comment, and so cannot have XML's declaration. UTF-8 needs none.
  return [
    `<testsuites name="${SUITE}" ${totals}>`,
    `  <testsuite name="${SUITE}" ${totals}>`,
    ...cases.map(renderCase),
    `    <system-out>${text(verdict)}</system-out>`,
    '  </testsuite>',
    '</testsuites>\n',
  ].join('\n');
}

function renderCase({ name, element, message, lines = [] }: TestCase): string {
  const result = element
    ? `<${element} message="${text(message)}">${lines.map(text).join('\n')}</${element}>`
    : '';
  return `    <testcase classname="${SUITE}" name="${text(name)}">${result}</testcase>`;
}

/** XML has no way to write a control character, half of a surrogate pair, U+FFFE or U+FFFF. */
function text(value: string): string {
  return escapeMarkup(
    cleanText(foldLines(value))
      .toWellFormed()
      .replace(/[\ufffe\uffff]/g, '\ufffd'),
  );
}
