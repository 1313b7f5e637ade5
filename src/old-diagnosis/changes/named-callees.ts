/** The rows for errors that name what their writer called, such as "cannot reach inventory". */

import { counted } from '../../common/plural.ts';
import { MAX_QUOTE_CHARS } from '../../common/safety/quote-line.ts';
import type { Difference } from '../../requests/difference.ts';
import type { SystemMap } from '../../system/map.ts';
import { peersIn } from '../summary/named-peers.ts';
import type { Change } from './change.ts';
import { isErrorBurst } from './change.ts';
import { quoteBriefly } from './record-text.ts';

/** After these words any name is a callee, also one without a log. */
const UNREACHED =
  /\b(?:cannot|can't|could not|couldn't|unable to|failed to) (?:reach|connect to) ["']?([a-z][\w.-]{1,80}(?::\d{2,5})?)(?= ?(?:$|[:;,("']|after |on |at ))/i;
/** After these words only a known service is. */
const CALLED =
  /\b(?:calls? to|calling|requests? to|connection to|from) ["']?([a-z][\w.-]{1,80}(?::\d{2,5})?)/i;
/** A kind of callee, which names none. */
const GENERAL =
  /^(?:any|server|host|peer|node|service|upstream|backend|endpoint|remote|leader|master|primary)s?$/i;
const HARM = 0.4;

/** One row for each burst of errors whose text names one other service. */
export function namedCalleeRows(changes: readonly Change[], map: SystemMap): Difference[] {
  return changes.flatMap((change): Difference | [] => {
    const {
      sample,
      nodes: [node = ''],
      count,
      startMs,
      endMs,
      isOngoing,
      templateId,
    } = change;
    if (!isErrorBurst(change) || templateId === undefined) return [];
    const text = sample.message.slice(0, MAX_QUOTE_CHARS);
    const [unreached, called] = [UNREACHED, CALLED].map((pattern) =>
      pattern.exec(text)?.[1]?.replace(/\.$/, ''),
    );
    const name =
      unreached && !GENERAL.test(unreached) ? map.nameOf(unreached) : called && map.ownerOf(called);
    const writer = map.serviceOf(node);
    // Trouble between peers is a loss of contact, and a server names the clients that call it.
    if (!name || map.serviceOf(name) === writer || map.callersOf(writer).includes(map.serviceOf(name)))
      return [];
    // The lines name several services, so their count is no evidence against the quoted one.
    if (
      unreached &&
      change.otherPeers?.some((peer) => map.serviceOf(map.nameOf(peer)) !== map.serviceOf(name)) &&
      peersIn(text).includes(unreached)
    )
      return [];
    return {
      measure: 'errors',
      component: name,
      service: map.serviceOf(name),
      harm: HARM,
      scope: 'inclusive',
      period: startMs === undefined ? undefined : { startMs, endMs: isOngoing ? undefined : endMs },
      why: `${writer} logged "${quoteBriefly(sample, 100)}" ${counted(count, 'time')}`,
      file: sample.file,
      line: sample.line,
      suffering: [writer],
    };
  });
}
