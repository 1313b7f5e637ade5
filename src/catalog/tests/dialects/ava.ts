/**
 * Reads the output of the test runner AVA. AVA prints a failed test's name and message with no separator, as in `✘
 * [fail]: sells once sold twice`. Only its final *report*, which stands between two horizontal rules, has the name
 * on a line of its own. This class matches those headings with the earlier lines to split name from message.
 */

import type { RunnerLine } from '../runners.ts';
import type { Dialect } from './dialect.ts';

/** Messages that say nothing. The report has the actual error. */
const VAGUE = /^(?:Error thrown in test|Rejected promise returned by test|)$/;
/** A failed hook of one test, as `shop › beforeEach function for sells once`. */
const HOOK = /(?<=^|› )(?:beforeEach|afterEach(?:\.always)?) (?:hook|function|postcondition) for /;
/** The report adds this to the name of a hook. */
const PHASE = / \(postcondition failure after (?:a test|the test file)\)$/;
/**
 * How many of the pending failures a heading is compared with. The report keeps their order, but a log may lack
 * parts of it.
 */
const MAX_SKIPPED = 5;

export class AvaDialect implements Dialect {
  isRecognized = false;
  /** The failures that the report has yet to name. */
  #failures: { said: string; key: string }[] = [];
  #failureCount = 0;
  #passed = 0;
  #phase: 'running' | 'crashed' | 'report' | 'totals' = 'running';
  #isAfterRule = false;
  #stop: string | undefined;

  read(text: string, match: RunnerLine | undefined): RunnerLine | undefined {
    const isAfterRule = this.#isAfterRule;
    this.#isAfterRule = match?.role === 'list';
    if (match?.text.startsWith('✘ ')) this.isRecognized = true;
    const heading = this.#phase === 'report' ? this.#heading(text.replace(PHASE, '')) : undefined;
    if (heading) return heading;
    switch (match?.role) {
      case 'list':
        this.#phase = 'report';
        return { ...match, groups: { name: 'failed' } };
      case 'totals':
        return isAfterRule || this.#phase === 'totals' ? this.#totals(match) : undefined;
      case 'pass':
        this.#passed++;
        this.#phase = 'running';
        return match;
      case 'fail':
      case 'suite_fail': {
        const key = String(this.#failureCount++);
        this.#failures.push({ said: match.groups.name ?? '', key });
        this.#phase = 'running';
        return { ...match, key };
      }
      case 'abort':
        this.#phase = 'crashed';
        return match;
      case 'run_fail':
        this.#stop = match.groups.message;
        return match;
      case 'cut_off':
        return { ...match, role: 'fail', groups: { ...match.groups, message: this.#stop ?? 'did not end' } };
      // While tests run, such a line is their own output.
      case 'message':
      case 'more':
        return this.#phase === 'running' || this.#phase === 'totals' ? undefined : match;
      default:
        return match;
    }
  }

  #heading(text: string): RunnerLine | undefined {
    const index = this.#failures
      .slice(0, MAX_SKIPPED)
      .findIndex(({ said }) => `${said} `.startsWith(`${text} `));
    const failure = this.#failures.splice(0, index + 1).at(-1);
    if (!failure) return undefined;
    const message = failure.said.slice(text.length + 1);
    const name = text.replace(HOOK, '');
    const groups = VAGUE.test(message) ? { name } : { name, message };
    return { role: 'listed', text, groups, key: failure.key, revoked: name === text ? undefined : name };
  }

  /** AVA leaves out the number of passed tests if one failed, so they are counted here. */
  #totals(match: RunnerLine): RunnerLine {
    const isFirst = this.#phase !== 'totals';
    const text =
      isFirst && match.text.endsWith(' failed') ? `${match.text}, ${this.#passed} passed` : match.text;
    this.isRecognized = true;
    this.#phase = 'totals';
    this.#passed = 0;
    this.#failures = [];
    return { ...match, text };
  }
}
