/**
 * Finds the disturbance behind some failed runs, and checks whether later runs had it again. A disturbance is a crash,
 * a pause, or a lost link or lease that the logs show and that nobody injected.
 */

import { DISTURBANCES, type Disturbance, type Trial, type Trigger } from './trial.ts';

/** Returns the disturbance that every failed run has. A disturbance that one failed run lacks was not needed. */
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

/** Whether a disturbance came again. A lost link or lease does not show its cause, so any disturbance repeats it. */
export function recurs(old: Disturbance, now: readonly Disturbance[]): boolean {
  return old === 'crash' || old === 'pause' ? now.includes(old) : now.length > 0;
}

export function lackOfDisturbance(name: Disturbance): string {
  return `the earlier logs show a ${name}, and these do not; trigger it again`;
}
