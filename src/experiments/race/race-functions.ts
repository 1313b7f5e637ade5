/**
 * The library's `race`: runs two functions against each other in many orders, and throws unless every outcome is
 * right. This module is an entry point, which is loaded outside the sandbox of a test runner.
 */

import { addAbortListener } from 'node:events';
import { UserError } from '#common/user-error';
import { OF_LIBRARY } from './dialect.ts';
import { RaceSession } from './race-session.ts';
import { RaceSources } from './race-sources.ts';
import { wordOf } from './schedule.ts';
import type { RaceOptions, RaceReport } from './types.ts';

type Rule = readonly [expected: string, isValid: (value: unknown) => boolean];

const isFunction = (value: unknown): boolean => typeof value === 'function';
const FUNCTION: Rule = ['a function', isFunction];
/**
 * What each option must be. The options are checked without a schema, whose library would take a tenth of a second to
 * load.
 */
const RULES: Readonly<Record<keyof RaceOptions, Rule>> = {
  setup: FUNCTION,
  operations: [
    'an object with two functions, such as { ada: () => claim("ada"), ben: () => claim("ben") }',
    (value) =>
      new Set(Object.keys(Object(value)).map(wordOf).filter(Boolean)).size === 2 &&
      Object.values(Object(value)).filter(isFunction).length === 2 &&
      Object.keys(Object(value)).length === 2,
  ],
  observe: FUNCTION,
  teardown: FUNCTION,
  check: FUNCTION,
  allow: FUNCTION,
  ignore: [
    'a list of paths',
    (value) => Array.isArray(value) && value.every((path) => typeof path === 'string'),
  ],
  switches: ['1 or 2', (value) => value === 1 || value === 2],
  schedule: ['a text', (value) => typeof value === 'string'],
  budgetMs: ['a number above 0', (value) => typeof value === 'number' && value > 0],
  signal: ['an AbortSignal', (value) => isFunction(Object(value).throwIfAborted)],
};

/** Calls of `race` run one at a time, since each would see the requests of the other. */
let lastTurn: Promise<unknown> = Promise.resolve();
let current: RaceSources | undefined;

/**
 * @param frames the caller's stack frames, so that a test runner points at the test
 * @throws an error with the report, unless its verdict is `passed`
 */
export async function raceFunctions(options: RaceOptions, frames = ''): Promise<RaceReport> {
  checkOptions(options);
  if (current?.tasks.getStore() !== undefined)
    throw new UserError('race cannot be called from within another race.');
  const session = new RaceSession(options);
  using _turn = await takeTurn(options.signal);
  await using sources = new RaceSources();
  current = sources;
  await sources.watchThisThread();
  const report = await session.run(sources, OF_LIBRARY);
  if (report.verdict === 'passed') return report;
  // The properties are not enumerable, because a test runner would print them after the message.
  throw Object.defineProperties(new Error(report.text), {
    name: { value: 'RaceError', writable: true },
    stack: { value: `RaceError: ${report.text}\n${frames}`, writable: true },
    report: { value: report },
  });
}

async function takeTurn(signal: AbortSignal | undefined): Promise<Disposable> {
  const [before, own, begun] = [lastTurn, Promise.withResolvers<void>(), Promise.withResolvers<unknown>()];
  lastTurn = before.then(() => own.promise);
  using _listening = signal && addAbortListener(signal, () => begun.reject(signal.reason));
  void before.then(begun.resolve);
  await begun.promise.catch((reason) => {
    own.resolve();
    throw reason;
  });
  return {
    [Symbol.dispose]() {
      current = undefined;
      own.resolve();
    },
  };
}

function checkOptions(options: unknown): void {
  for (const [name, value] of Object.entries({ operations: undefined, ...Object(options) })) {
    if (!Object.hasOwn(RULES, name))
      throw new UserError(`race has no option "${name}". Valid options: ${Object.keys(RULES).join(', ')}.`);
    const [expected, isValid] = RULES[name as keyof RaceOptions];
    if ((value !== undefined || name === 'operations') && !isValid(value))
      throw new UserError(`The option ${name} of race must be ${expected}.`);
  }
}
