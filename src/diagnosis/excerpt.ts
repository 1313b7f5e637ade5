import type { Case } from './case.ts';

/** A log with fewer records than this was cut out by someone. */
const RECORDS = 40;
/** Who brings the logs of so many nodes, each in its file, has not cut them: their software is quiet. */
const FILES = 3;
/** Of what a whole log must say, an excerpt need say only this share. */
const SHARE = 1 / 3;

/** How many records are needed where a whole log would need so many: each that someone chose to show counts for more. */
export function neededIn(input: Case, atLeast: number): number {
  return isExcerpt(input) ? Math.ceil(atLeast * SHARE) : atLeast;
}

const known = new WeakMap<Case['activity'], boolean>();

/** Whether the logs are a few records that someone chose to show, and not what the software wrote. */
export function isExcerpt({ activity, startMs, endMs }: Case): boolean {
  let short = known.get(activity);
  if (short === undefined) {
    let records = 0;
    for (const each of activity.values()) records += each.count(startMs, endMs);
    const files = new Set(
      [...activity.keys()].flatMap(({ streams }) => streams.map((key) => key.split('\0')[0])),
    );
    short = records < RECORDS && files.size < FILES;
    known.set(activity, short);
  }
  return short;
}
