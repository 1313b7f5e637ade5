/**
 * Reads the output of `systemctl status` into the shape of a Kubernetes object, so that failed units are found like
 * failed pods.
 */

import { type ApiObject, type Excerpt, parseAge, timeOf } from './api-object.ts';
import { JOURNAL_LINE, UNIT_START } from './layouts.ts';

/** Groups: day, time, and the zone if it is UTC or an offset. Other abbreviations are ambiguous. */
const SINCE = / since \w{2,4} (\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) (?:(UTC|GMT)|([+-]\d\d):?(\d\d)?;)?/;

/**
 * A unit as an object. `status.phase` is its active state, `status.reason` the text of the `Active:` field without
 * the time, and `status.message` how its main process ended. The condition `Wanted` says that it should be running.
 */
export function readUnit(excerpt: Excerpt): ApiObject {
  const { lines } = excerpt;
  const field = (key: string): string | undefined =>
    lines
      .map((text) => text.trim())
      .find((text) => text.startsWith(`${key}: `))
      ?.slice(key.length + 2);
  const active = field('Active') ?? '';
  const journal = lines.filter((text) => JOURNAL_LINE.test(text));
  // A unit that does its work and exits is inactive by design, as is one that waits for a timer or a condition.
  const isOccasional =
    field('TriggeredBy') ??
    field('Condition') ??
    journal.findLast((text) => / systemd\[1\]: (?:Finished|Stopped) /.test(text))?.match(/: Finished /);
  const isWanted = /; enabled[;)]/.test(field('Loaded') ?? '') && !isOccasional;
  const [, day, time, utc, hours, minutes = '00'] = SINCE.exec(active) ?? [];
  const exit = /\((code=[^)]{1,80})\)/.exec(field('Main PID') ?? field('Process') ?? '')?.[1];
  return {
    kind: 'Unit',
    metadata: { name: UNIT_START.exec(lines[0] ?? '')?.[1] ?? '' },
    spec: { nodeName: JOURNAL_LINE.exec(journal.at(-1) ?? '')?.[1] },
    status: {
      phase: active.split(' ', 1)[0],
      reason: active.split(' since ', 1)[0],
      message: exit,
      startTime: utc || hours ? `${day}T${time}${hours ?? '+00'}:${minutes}` : undefined,
      conditions: [{ type: 'Wanted', status: isWanted ? 'True' : 'False' }],
    },
    form: 'describe',
    localTimeMs: timeOf(day && `${day}T${time}Z`),
    excerpts: [excerpt],
    changedAgoMs: active.includes('; ') ? parseAge(active.slice(active.lastIndexOf('; '))) : undefined,
  };
}
