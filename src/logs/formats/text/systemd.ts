// systemd's messages about units (src/core/job.c, unit.c). Since about version 250, job messages give the
// unit's name and description. Older versions give only the description.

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
  /** The name with its suffix (`etcd.service`) if `isNamed`, else the description. */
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

/** Parses a systemd message without its header. Undefined if it is not about a unit. */
export function readUnitMessage(message: string): UnitMessage | undefined {
  const [prefix, name] = NAME.exec(message) ?? [];
  if (prefix !== undefined && name !== undefined) {
    const [, event = 'other'] =
      STATE_MESSAGES.find(([words]) => message.startsWith(words, prefix.length)) ?? [];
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
