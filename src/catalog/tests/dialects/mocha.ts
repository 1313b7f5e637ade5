/**
 * Mocha numbers a failed test while it runs, as `1) sells once`. Its report then has the same number, with each suite
 * on a line of its own, and a colon after the test:
 *
 *     1) shop
 *          sells once:
 */

import { type RunnerLine, SUITE_SEPARATOR } from '../runners.ts';
import type { Dialect } from './dialect.ts';

const FAILING = /^(\d{1,9}) failing$/;
/** `"after each" hook: cleanUp for "sells once"`. A hook that belongs to no test ends with `in "shop"`. */
const HOOK = /^(?<hook>"(?:before|after) (?:each|all)" hook.{0,300}?)(?: for "(?<test>.{1,400})")?$/;
/** Ends a heading whose final colon never comes, as in a truncated log. */
const MAX_DEPTH = 30;

export class MochaDialect implements Dialect {
  isRecognized = false;
  /** Each run numbers its failures from 1. */
  #run = 0;
  #failing = 0;
  #reported = 0;
  /** The titles in the heading that is being read. */
  #titles: string[] | undefined;
  #lastPassed: string | undefined;

  read(text: string, match: RunnerLine | undefined): RunnerLine | undefined {
    if (this.#titles) return this.#addTitle(this.#titles, text);
    if (match?.role === 'totals' || match?.role === 'abort') this.isRecognized = true;
    if (match?.role === 'totals') {
      this.#failing = Number(FAILING.exec(match.text)?.[1] ?? 0);
      this.#reported = 0;
    }
    if (match?.role === 'pass') {
      this.#lastPassed = match.groups.name;
      // The name is dropped: a test of another suite may have the title of a failed test, and must not count as its
      // rerun.
      return { ...match, groups: {} };
    }
    if (match?.role !== 'listed') return match;
    const { name = '' } = match.groups;
    const number = Number.parseInt(match.text, 10);
    if (this.#reported < this.#failing)
      return number === this.#reported + 1 ? this.#addTitle([], name) : undefined;
    const { hook, test = hook ? undefined : name } = HOOK.exec(name)?.groups ?? {};
    // Mocha first shows a test as passed if it throws after its end, or if a hook after it fails.
    const revoked = test === this.#lastPassed && !hook?.startsWith('"before') ? test : undefined;
    this.#lastPassed = undefined;
    const role = test === undefined ? 'suite_fail' : 'fail';
    return { ...match, role, groups: { name: test ?? name }, key: `${this.#run} ${number}`, revoked };
  }

  #addTitle(titles: string[], text: string): RunnerLine {
    if (!text.endsWith(':') && titles.length < MAX_DEPTH) {
      this.#titles = [...titles, text];
      return { role: 'noise', text, groups: {} };
    }
    this.#titles = undefined;
    const title = text.slice(0, -1);
    const key = `${this.#run} ${++this.#reported}`;
    if (this.#reported === this.#failing) this.#run++;
    const { hook, test } = HOOK.exec(title)?.groups ?? {};
    const name = [...titles, test ?? title].join(SUITE_SEPARATOR);
    return { role: 'listed', text, groups: { name, message: test === undefined ? '' : `${hook}:` }, key };
  }
}
