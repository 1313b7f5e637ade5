/**
 * A schedule is the order in which two raced operations run. This file formats and parses its text. A step is a
 * request or call that touches data, and a stop is the place at which an operation is held. For the operations `ada`
 * and `ben`:
 *
 *     ada ben                  one after the other
 *     ada & ben                both at once
 *     ada:1 ben ada            ada makes one step, ben runs until it ends or is blocked, and ada goes on
 *     ada:1.5 ben ada          ada has also sent its second request, and waits for the reply
 *     ada:1.25 ben ada         ada's second step has emptied a file, and not filled it yet
 *     ada/background:1 ben ada the same for the work that belongs to neither, from ada's start on
 *     ada:1 ben:2 ada ben      two switches
 */

import { UserError } from '#common/user-error';

export interface Stop {
  /** The operation that is stopped. Undefined for the background. */
  readonly who: string | undefined;
  /** The number of steps before the stop, plus a fraction from `AMID` if the stop is within a step. */
  readonly after: number;
}

export interface Schedule {
  /** The operations that take part, in the order in which they start. */
  readonly names: readonly string[];
  readonly isTogether?: boolean;
  /** The first stop is reached before the second operation starts. A second stop belongs to the second operation. */
  readonly stops: readonly Stop[];
}

/** The fractions that mark a stop within a step: after a file was emptied, or before a reply is delivered. */
export const AMID = { file: 0.25, reply: 0.5 } as const;

const BACKGROUND = '/background';
const COUNT = /^\d{1,9}(?:\.2?5)?$/;

/** An operation's name as it is written in a schedule, with `-` for spaces and other separators. */
export function wordOf(name: string): string {
  return name.replace(/[^\p{L}\p{N}_.-]+/gu, '-');
}

export function formatSchedule({ names, isTogether, stops }: Schedule): string {
  const words = names.map(wordOf);
  if (stops.length === 0) return words.join(isTogether ? ' & ' : ' ');
  const begun = words.map((word, i) => {
    const stop = stops[i];
    return stop ? `${word}${stop.who === undefined ? BACKGROUND : ''}:${stop.after}` : word;
  });
  return [...begun, ...words.slice(0, stops.length)].join(' ');
}

/** @throws UserError unless it is an order of these operations that can race */
export function parseSchedule(text: string, names: readonly string[]): Schedule {
  const words = text.trim().split(/\s+/);
  for (const order of [names, names.toReversed()]) {
    const stops = words.slice(0, 2).flatMap((word, i) => {
      const [name = '', count = ''] = word.split(':');
      const who = i === 0 && name.endsWith(BACKGROUND) ? undefined : order[i];
      return COUNT.test(count) ? { who, after: Number(count) } : [];
    });
    const schedule = { names: order, stops, isTogether: stops.length === 0 };
    if (formatSchedule(schedule) === words.join(' ')) return schedule;
  }
  const [first, second] = names.map(wordOf);
  throw new UserError(
    `"${text}" is no schedule of ${first} and ${second}. Give it as a report printed it, such as "${first}:1 ${second} ${first}".`,
  );
}
