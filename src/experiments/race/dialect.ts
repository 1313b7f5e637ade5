/**
 * The report of a race suggests options for its reader to paste. A dialect formats those options, either for the
 * library (here) or for the command line (in `race-commands.ts`).
 */

import { maxBy } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';

export interface Dialect {
  /** The name of an option. */
  name(option: 'setup' | 'observe' | 'budgetMs' | 'schedule'): string;
  schedule(text: string): string;
  ignore(paths: readonly string[]): string;
  allow(error: unknown): string;
  /** Formats a `check` option. Undefined in a dialect without that option. @param json the state that is right */
  check?(json: string): string;
  readonly switches: string;
  /** Advice for operations whose steps cannot be made to wait, such as synchronous calls. */
  readonly unheld: string;
}

const MAX_MATCH_CHARS = 60;

/** The longest run of plain words in a message, since its ids, numbers and paths may differ next time. */
export function steadyPartOf(message: string): string {
  const shown = quoteLine(message);
  const runs = shown
    .split(' ')
    .map((word) => (/[\d/…]|REDACTED/.test(word) ? '\n' : word))
    .join(' ')
    .split('\n');
  const longest = maxBy(
    runs.map((run) => run.trim()),
    ({ length }) => length,
  );
  return longest?.slice(0, MAX_MATCH_CHARS) || shown;
}

const literal = (text: string): string => (/['\\]/.test(text) ? JSON.stringify(text) : `'${text}'`);

export const OF_LIBRARY: Dialect = {
  name: (option) => option,
  schedule: (text) => `schedule: ${literal(text)}`,
  ignore: (paths) => `ignore: [${paths.map(literal).join(', ')}]`,
  allow(error) {
    // A library may wrap all errors of its driver in the same message, so the error's cause is matched if it has one.
    const [subject, inner] = Object(error).cause?.message
      ? ['error.cause?', Object(error).cause]
      : ['error', error];
    const { code, message } = Object(inner);
    const [key] = typeof inner === 'object' ? Object.keys(Object(inner)) : [];
    const includes = (text: string): string =>
      `.includes(${literal(steadyPartOf(text.split('\n', 1)[0] ?? ''))})`;
    if (typeof code === 'string' && !code.startsWith('ERR_'))
      return `allow: (error) => ${subject}.code === ${literal(quoteLine(code))}`;
    if (typeof message === 'string') return `allow: (error) => ${subject}.message${includes(message)}`;
    return `allow: (error) => ${key ? `${literal(quoteLine(key))} in error` : `String(error)${includes(String(error))}`}`;
  },
  switches: 'switches: 2',
  check: (json) => `check: ({ observed }) => assert.deepEqual(observed, ${json})`,
  unheld: "Race two processes instead: dsdebug race 'node a.mjs' 'node b.mjs'",
};
