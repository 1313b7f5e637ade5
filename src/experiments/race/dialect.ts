/** How a report words what its reader can paste: the options of the library, or those of the command line. */

import { quoteLine } from '#common/safety/quote-line';

export interface Dialect {
  /** The name of an option. */
  name(option: 'setup' | 'observe' | 'budgetMs' | 'schedule'): string;
  schedule(text: string): string;
  ignore(paths: readonly string[]): string;
  allow(error: unknown): string;
  /** Undefined where there is no such option. @param json the state that is right */
  check?(json: string): string;
  /** What to do about operations whose steps cannot be held. */
  readonly unheld: string;
}

const MAX_MATCH_CHARS = 60;

/** The start of a message, up to where ids and numbers may begin. */
export function steadyPartOf(message: string): string {
  const [start = ''] = quoteLine(message, MAX_MATCH_CHARS).split(/[…[\d]/, 1);
  return message.includes(start) && start.trim().length > 3 ? start.trim() : quoteLine(message);
}

const literal = (text: string): string => (/['\\]/.test(text) ? JSON.stringify(text) : `'${text}'`);

export const OF_LIBRARY: Dialect = {
  name: (option) => option,
  schedule: (text) => `schedule: ${literal(text)}`,
  ignore: (paths) => `ignore: [${paths.map(literal).join(', ')}]`,
  allow(error) {
    const { code, message } = Object(error);
    if (typeof code === 'string' && !code.startsWith('ERR_'))
      return `allow: (error) => error.code === ${literal(quoteLine(code))}`;
    const [subject, text] =
      typeof message === 'string' ? ['error.message', message] : ['String(error)', String(error)];
    return `allow: (error) => ${subject}.includes(${literal(steadyPartOf(text.split('\n', 1)[0] ?? ''))})`;
  },
  check: (json) => `check: ({ observed }) => assert.deepEqual(observed, ${json})`,
  unheld: "Race two processes instead: dsdebug race 'node a.mjs' 'node b.mjs'",
};
