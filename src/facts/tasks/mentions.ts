import { isProblem } from '../../logs/event.ts';
import type { FactCollector } from '../fact-collector.ts';
import { isRequestName, isWorkName, roleOfField } from '../field-role.ts';
import type { Pending } from '../pending-record.ts';
import { valuesOf } from '../values-of.ts';

/** A record that names something by an id. */
export interface Mention {
  /** Where the id stands: the kind of record and the name of the value. */
  slot: string;
  timeMs: number;
  isProblem: boolean;
  record: Pending;
}

/** All that one stream says of each id, in order of time. */
export type Mentions = ReadonlyMap<string, readonly Mention[]>;

/** What may be a task in the records of a stream; undefined where not all of these were kept. */
export function mentionsOf({ kinds }: FactCollector): Mentions | undefined {
  if ([...kinds.values()].some(({ kept, count }) => kept.length < count)) return undefined;
  const mentions = new Map<string, Mention[]>();
  for (const [templateId, { kept, level }] of kinds)
    for (const record of kept) {
      const { timeMs } = record.event;
      if (timeMs === undefined) continue;
      for (const [id, name] of idsIn(record)) {
        const mention = { slot: `${templateId} ${name}`, timeMs, isProblem: isProblem(level), record };
        const known = mentions.get(id);
        if (known) known.push(mention);
        else mentions.set(id, [mention]);
      }
    }
  for (const own of mentions.values())
    own.sort((a, b) => a.timeMs - b.timeMs || a.record.event.line - b.record.event.line);
  return mentions;
}

/** One word with a digit in it: ids are told in titles, where no sentence of a log may stand. */
const ID = /^(?=\D*\d)[\w:./@-]{1,64}$/;

/** Each id of a record with its name. */
function idsIn({ event }: Pending): Map<string, string> {
  const ids = new Map<string, string>();
  for (const [name, value] of valuesOf(event)) {
    const isId = typeof value === 'string' ? ID.test(value) : isWorkName(name);
    if (isId && roleOfField(name).kind !== 'ignored' && !isRequestName(name)) ids.set(String(value), name);
  }
  return ids;
}
