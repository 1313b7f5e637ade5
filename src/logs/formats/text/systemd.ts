// How systemd words what becomes of a unit (src/core/job.c, unit.c). Since version 250 or so it calls one by name and
// description, before that by its description alone where it tells of a job.

/** What systemd says of a unit. */
export type UnitEvent =
  | 'starting'
  | 'started'
  | 'finished'
  | 'unstarted'
  | 'stopping'
  | 'stopped'
  | 'succeeded'
  | 'failed'
  | 'restarting'
  | 'other';

export interface UnitMessage {
  event: UnitEvent;
  /** With its suffix: `etcd.service`; else the unit's description. */
  unit: string;
  isNamed: boolean;
}

const JOB_MESSAGES: readonly [string, UnitEvent][] = [
  ['Starting ', 'starting'],
  ['Started ', 'started'],
  ['Finished ', 'finished'],
  ['Failed to start ', 'unstarted'],
  ['Dependency failed for ', 'other'],
  ['Stopping ', 'stopping'],
  ['Stopped ', 'stopped'],
];
const STATE_MESSAGES: readonly [string, UnitEvent][] = [
  ['Deactivated successfully', 'succeeded'],
  ['Succeeded', 'succeeded'],
  ['Failed with result', 'failed'],
  ['Scheduled restart job', 'restarting'],
];
const NAME =
  /^([\w@:.\\-]{1,200}\.(?:service|timer|mount|socket|scope|target|slice|path))(?:: | - |\.{0,3}$)/;
const MAX_DESCRIPTION = 200;

/** Reads a message of systemd, without the header of its record; undefined where it is of no unit. */
export function readUnitMessage(message: string): UnitMessage | undefined {
  const [whole, name] = NAME.exec(message) ?? [];
  if (whole !== undefined && name !== undefined) {
    const [, event = 'other'] =
      STATE_MESSAGES.find(([words]) => message.startsWith(words, whole.length)) ?? [];
    return { event, unit: name, isNamed: true };
  }
  const [words, event] = JOB_MESSAGES.find(([first]) => message.startsWith(first)) ?? [];
  if (words === undefined || event === undefined) return undefined;
  const rest = message.slice(words.length);
  const unit = NAME.exec(rest)?.[1];
  return {
    event,
    unit: unit ?? rest.slice(0, MAX_DESCRIPTION).replace(/\.{1,3}$/, ''),
    isNamed: unit !== undefined,
  };
}
