/** Words the spans that failed, and the nodes whose spans are missing. */

import { distinct } from '../../../common/collections.ts';
import { counted } from '../../../common/plural.ts';
import { quoteLine } from '../../../common/safety/quote-line.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { peerNamedBy } from '../../../requests/failed-spans.ts';
import { entryOf, type Request } from '../../../requests/request.ts';
import { countOf, largestFirst } from '../../../requests/weights.ts';
import { addressesIn } from '../../../system/address.ts';
import type { FailedSpansFact, SilentNodeFact } from '../../facts/spans.ts';
import type { Clock } from '../../run/clock.ts';
import type { Run } from '../../run/run.ts';
import { count, NOTES } from '../row-writer.ts';
import type { Wording } from './wording.ts';
import { NAMES_SHOWN, plain, SHORT_QUOTE_CHARS } from './wording.ts';

const NAME_CHARS = 80;
const MESSAGE_CHARS = 600;

const named = (name: string): string => quoteLine(name, NAME_CHARS);

/** The row is laid out like that of a log line: `14:02:12-14:02:14 9x error api GET /cart to db-1: timed out`. */
export function describeFailedSpans(run: Run, fact: FailedSpansFact): Wording {
  const { spans, example, nodes, passedTo, behavior, phase, traces, isEstimate } = fact;
  const { message = '', operation, callee } = example;
  const period = { startMs: spans[0].timeMs, endMs: (spans.at(-1) ?? example).timeMs };
  const about = isEstimate ? 'about ' : '';
  const who = nodes.length > NAMES_SHOWN ? `${nodes.length} nodes` : nodes.map(named).join(', ');
  const peers = largestFirst(spans, peerNamedBy).flatMap(([peer, own]) => (peer ? { peer, own } : []));
  const isToOne = peers.length === 1 && callee !== undefined && peers[0]?.own.length === spans.length;
  const what =
    named(operation.name) + (isToOne && !operation.name.includes(callee) ? ` to ${named(callee)}` : '');
  const broken = distinct(spans.map(entryOf)).filter(({ outcome }) => outcome === 'failed');
  const [quote = '', short = ''] = [MESSAGE_CHARS, SHORT_QUOTE_CHARS].map((chars) =>
    quoteLine(message, chars),
  );
  const share =
    broken.length > 0 &&
    `${about}${count(countOf(broken))} of ${count(traces)} traced requests failed with it`;
  const aside = (...parts: (string | false)[]): string => {
    const told = parts.filter(Boolean).join('; ');
    return told && ` (${told})`;
  };
  const note = NOTES[phase ?? behavior];
  const head = [
    run.clock.span(period),
    countOf(spans) > 1 && `${about}${count(countOf(spans))}x`,
    note && `(${note})`,
    `error ${nodes.length > NAMES_SHOWN ? 'on ' : ''}${who} ${what}`,
  ];
  const ofPeers =
    (peers.length > 1 || (callee !== undefined && !isToOne)) &&
    `peers: ${listAndCount(peers, NAMES_SHOWN, ({ peer, own }) => `${named(peer)} ${count(countOf(own))}x`)}`;
  const above = passedTo.length > 0 && `passed up to ${listAndCount(passedTo, NAMES_SHOWN, named)}`;
  const often = countOf(spans) > 1 ? ` ${about}${counted(countOf(spans), 'time')}` : '';
  const isVaried = spans.some((span) => span.message !== example.message);
  const how = message && `${isVaried ? ', like' : ' with'} "${short}"`;
  return {
    sentence: `${what} on ${who} failed${often} ${run.clock.during(period)}${how}${aside(aliasesIn(run, short, fact))}`,
    row: `${head.filter(Boolean).join(' ')}: ${quote || 'no message'}${aside(aliasesIn(run, quote, fact), ofPeers, above, share)}`,
  };
}

/** `10.0.0.2 is db-2` */
function aliasesIn({ loaded }: Run, quote: string, { hostAt }: FailedSpansFact): string {
  return distinct(addressesIn(quote).map(({ host }) => host))
    .flatMap((address) => {
      const name = loaded.inputs.map.ownerOf(address) ?? hostAt(address);
      return name === undefined || quote.includes(name) ? [] : `${address} is ${named(name)}`;
    })
    .slice(0, NAMES_SHOWN)
    .join(', ');
}

/** `db-2 has 40 spans, the last at 14:02:10; 4 peers have 95 to 120 after it` */
export function describeSilentNode(
  { node, spans, calls, peers, endMs }: SilentNodeFact,
  clock: Clock,
): Wording {
  const last = spans.at(-1);
  if (last === undefined) return plain(`${named(node)} has no spans, and ${describeCalls(calls, clock)}`);
  const sorted = peers.toSorted((a, b) => a - b);
  const range = distinct([sorted[0] ?? 0, sorted.at(-1) ?? 0].map(count)).join(' to ');
  const others =
    peers.length > 0
      ? `${counted(peers.length, 'peer has', 'peers have')} ${range} after it`
      : `those of others go on until ${clock.at(endMs)}`;
  const called = calls.length > 0 ? `; since then ${describeCalls(calls, clock)}` : '';
  return plain(
    `${named(node)} has ${counted(spans.length, 'span')}, the last at ${clock.at(last.timeMs)}; ${others}${called}`,
  );
}

function describeCalls(calls: readonly Request[], clock: Clock): string {
  const period = { startMs: calls[0]?.timeMs ?? 0, endMs: calls.at(-1)?.timeMs ?? 0 };
  const failed = calls.filter(({ outcome }) => outcome === 'failed').length;
  if (calls.every(({ callee }) => callee === undefined))
    return `${counted(failed, 'failed span names', 'failed spans name')} it ${clock.during(period)}`;
  const outcome = failed === calls.length ? 'all' : failed === 0 ? 'none' : count(failed);
  return `${counted(calls.length, 'span calls', 'spans call')} it ${clock.during(period)} (${outcome} failed)`;
}
