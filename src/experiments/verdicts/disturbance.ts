/** What disturbed a system without having been injected, and whether it came again. */

import { DISTURBANCES, type Disturbance, type Trial, type Trigger } from './trial.ts';

/** A disturbance that some failed run lacks was not needed for the failure. */
export function loggedTrigger(failed: readonly Trial[]): Trigger | undefined {
  const name = DISTURBANCES.find((each) => failed.every(({ disturbances }) => disturbances.includes(each)));
  return (
    name && {
      present: ` with a ${name} again`,
      absent: ` without a ${name}`,
      lackIn: async () => lackOfDisturbance(name),
      isIn: ({ disturbances }) => recurs(name, disturbances),
    }
  );
}

/** A lost link or lease does not tell its cause, so any disturbance repeats it. */
export function recurs(old: Disturbance, now: readonly Disturbance[]): boolean {
  return old === 'crash' || old === 'pause' ? now.includes(old) : now.length > 0;
}

export function lackOfDisturbance(name: Disturbance): string {
  return `the earlier logs show a ${name}, and these do not; trigger it again`;
}
