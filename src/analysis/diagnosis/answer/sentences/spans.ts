/**
 * Describes a group of spans that failed with the same error, as a short sentence for the verdict and a
 * fuller row for the page.
 */

import { distinct, soleItem } from '#common/collections';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import { entryOf, type Request } from '#telemetry/requests/request';
import { addressesOf, peerNamedBy } from '../../../requests/failed-spans.ts';
import { countOf, largestFirst } from '../../../requests/weights.ts';
import type { FailedSpansFact } from '../../facts/spans.ts';
import type { Run } from '../../run/run.ts';
import { count, NOTES } from '../row-writer.ts';
import type { Wording } from './wording.ts';
import { NAMES_SHOWN, SHORT_QUOTE_CHARS } from './wording.ts';

const NAME_CHARS = 80;
const MESSAGE_CHARS = 600;

const named = (name: string): string => quoteLine(name, NAME_CHARS);
const peerOf = (span: Request): string | undefined => peerNamedBy(span) ?? span.callee;

/** The row is laid out like that of a log line: `14:02:12-14:02:14 9x error api GET /cart to db-1: timed out`. */
export function describeFailedSpans(run: Run, fact: FailedSpansFact): Wording {
  const { spans, example, nodes, passedTo, behavior, phase, traces, isEstimate } = fact;
  const [message, { operation }] = [messageOf(example), example];
  const callee = peerOf(example) === example.callee ? example.callee : undefined;
  const period = { startMs: spans[0].timeMs, endMs: (spans.at(-1) ?? example).timeMs };
  const about = isEstimate ? 'about ' : '';
  const service = soleItem(distinct(spans.map((span) => span.operation.service)));
  const names = listAndCount(nodes, NAMES_SHOWN, named);
  const isCounted = nodes.length > NAMES_SHOWN || (nodes.length > 1 && names.length > NAME_CHARS);
  const who = isCounted ? `${nodes.length} nodes${service ? ` of ${named(service)}` : ''}` : names;
  const peers = largestFirst(spans, peerOf).flatMap(([peer, peerSpans]) => (peer ? { peer, peerSpans } : []));
  const isToOne = peers.length === 1 && callee !== undefined && peers[0]?.peerSpans.length === spans.length;
  const what =
    named(operation.name) + (isToOne && !operation.name.includes(callee) ? ` to ${named(callee)}` : '');
  const broken = distinct(spans.filter(({ isSurvived }) => !isSurvived).map(entryOf)).filter(
    ({ outcome }) => outcome === 'failed',
  );
  const [quote = '', short = ''] = [MESSAGE_CHARS, SHORT_QUOTE_CHARS].map((chars) =>
    quoteLine(message, chars),
  );
  const share =
    broken.length > 0 &&
    traces > 1 &&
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
    `error ${isCounted ? 'on ' : ''}${who} ${what}`,
  ];
  const ofPeers =
    (peers.length > 1 || (callee !== undefined && !isToOne)) &&
    `peers: ${listAndCount(peers, NAMES_SHOWN, ({ peer, peerSpans }) => `${named(peer)} ${count(countOf(peerSpans))}x`)}`;
  const above = passedTo.length > 0 && `passed up to ${listAndCount(passedTo, NAMES_SHOWN, named)}`;
  const often = countOf(spans) > 1 ? ` ${about}${counted(countOf(spans), 'time')}` : '';
  const isVaried = spans.some((span) => span.message !== example.message);
  const how = message && `${isVaried ? ', like' : ' with'} "${short}"`;
  return {
    sentence: `${what} on ${who} failed${often} ${run.clock.during(period)}${how}${aside(aliasesIn(run, short, fact))}`,
    row: `${head.filter(Boolean).join(' ')}: ${quote || 'no message'}${aside(aliasesIn(run, quote, fact), ofPeers, above, share)}`,
  };
}

/**
 * A span's error message with the type of its exception. Without a message, the gRPC status: a status below
 * 100 is not HTTP.
 */
function messageOf({ message = '', status, attributes }: Request): string {
  const type = attributes.find(({ name }) => name === 'exception.type')?.value;
  if (message === '') return status > 0 && status < 100 ? `gRPC status ${status}` : '';
  const isSaid = type === undefined || message.includes(type.slice(type.lastIndexOf('.') + 1));
  return isSaid ? message : `${type}: ${message}`;
}

/** `10.0.0.2 is db-2` */
function aliasesIn({ loaded }: Run, quote: string, { hostAt }: FailedSpansFact): string {
  return distinct(addressesOf(quote).map(({ host }) => host))
    .flatMap((address) => {
      const name = loaded.inputs.map.ownerOf(address) ?? hostAt(address);
      return name === undefined || quote.includes(name) ? [] : `${address} is ${named(name)}`;
    })
    .slice(0, NAMES_SHOWN)
    .join(', ');
}
