/** A change or an episode in one sentence. It states what was observed, with the numbers of its row. */

import { clock, duration } from '../../../common/format-numbers.ts';
import { iso } from '../../../common/iso.ts';
import { listAndCount, truncateText } from '../../../common/shorten.ts';
import { isProblem } from '../../../logs/event.ts';
import type { Change, NodeEvent } from '../../changes/change.ts';
import { maskedValue, quoteBriefly } from '../../changes/record-text.ts';
import { shorten } from '../../changes/shorten-text.ts';
import type { Episode } from '../../episodes/episode.ts';
import { describeIdChange } from './ids.ts';
import { describeSelectors, describeShare, onlyOrMainly } from './requests.ts';

const NAME_CHARS = 50;
const EVENTS: Readonly<Record<NodeEvent, string>> = {
  silent: 'stopped logging',
  paused: 'logged nothing for a while',
  exited: 'exited',
  restarted: 'logged its last line before a restart',
  shutdown: 'shut down',
};

/** The time of day, with the date if that is not the day on which the logs end. */
export function timeOf(ms: number, end: string | undefined): string {
  const day = iso(ms).slice(0, 10);
  return end?.startsWith(day) ? clock(ms) : `${day} ${clock(ms)}`;
}

/** `From 14:55:00 api logs "timeout" (8 times)`. */
export function describeObserved(change: Change, chars: number, end: string | undefined): string {
  const { startMs, endMs = startMs, untested, event } = change;
  const what = describeAction(change, chars, end);
  if (untested === 'steady') return `Throughout, ${what}`;
  if (untested === 'startup') return `At the start of its log, ${what}`;
  if (startMs === undefined || endMs === undefined) return what;
  if (change.metric || change.traffic || change.ids) return `From ${timeOf(startMs, end)} ${what}`;
  return `${event || clock(endMs) === clock(startMs) ? 'At' : 'From'} ${timeOf(startMs, end)} ${what}`;
}

function describeAction(one: Change, chars: number, end: string | undefined): string {
  // A selector on the entry point alone is left out, because the reach of the fault already names it.
  const where = one.selectors?.some(({ name }) => name !== 'entry') && describeSelectors(one).at(-1);
  return describeEvent(one, chars, end) + (where ? `, ${onlyOrMainly(where)}` : '');
}

function describeEvent(one: Change, chars: number, end: string | undefined): string {
  const { change, event, nodes, sample, count, value, startMs = 0, endMs } = one;
  const who =
    listAndCount(nodes, nodes.length === 2 ? 2 : 1, (name) => truncateText(name, NAME_CHARS)) || 'the system';
  if (one.requests) return `${who} "${quoteBriefly(sample, chars)}" (${describeShare(one)})`;
  if (one.metric) return `${one.service ?? who}: ${shorten(sample.message, Math.max(chars, METRIC_CHARS))}`;
  const quote = `"${quoteBriefly(sample, chars)}"`;
  if (one.ids) return describeIdChange(one.ids, quote);
  if (value && (one.traffic || one.isDeployment))
    return `${who} ${quote}${one.traffic ? ` (${value.before} -> ${value.during} ${value.field})` : ''}`;
  if (event === 'paused' && endMs !== undefined && count === 1)
    return `${who} logged nothing for ${duration(endMs - startMs)}`;
  if (event)
    return `${who} ${EVENTS[event]}${event === 'exited' || event === 'shutdown' ? `: ${quote}` : ''}`;
  if (value === undefined) return `${who} logged ${quote}${describeCount(one, end)}`;
  if (change === 'stopped' && value.during === '0') return `${who} stopped logging ${quote}`;
  const [before, during] = [value.before, value.during].map((one) => maskedValue(value.field, one));
  return `${who} logged ${quote} (${`${shorten(fieldName(value.field), NAME_CHARS)} ${before}`.trim()} -> ${during})`;
}

/** A number that has no name in its line is known by its position, which tells a reader nothing. */
export function fieldName(field: string): string {
  return /^#\d+$/.test(field) ? 'value' : field;
}

/** ` (8 times)`, and the count and times in the whole input if they differ. Empty for a line that occurs once. */
function describeCount(change: Change, end: string | undefined): string {
  const { count, spellings = 1, sample } = change;
  const whole = describeWhole(change, end);
  const variants = spellings > 1 && isProblem(sample.level) ? ` in ${spellings} variants` : '';
  const peers = describeOtherPeers(change);
  const own = count > 1 ? `${count} times${variants}${peers && `, ${peers}`}` : 'once';
  return count > 1 || whole ? ` (${own}${whole ? `; ${change.whole?.count} in all${whole}` : ''})` : '';
}

/** `also for db-3 and others`. The peers come from a sample, so they are not counted. */
export function describeOtherPeers({ otherPeers: [first, ...more] = [] }: Change): string {
  return first === undefined
    ? ''
    : `also for ${truncateText(first, NAME_CHARS)}${more.length > 0 ? ' and others' : ''}`;
}

/** `, first at 10:30:00, last at 10:56:24`, as far as such lines stand outside a change. */
export function describeWhole({ whole, startMs = 0, endMs = 0 }: Change, end: string | undefined): string {
  if (whole === undefined) return '';
  const first = whole.startMs < startMs ? `, first at ${timeOf(whole.startMs, end)}` : '';
  return first + (whole.endMs > endMs ? `, last at ${timeOf(whole.endMs, end)}` : '');
}

/** One line on an episode that quotes one of its changes. */
export function summarizeEpisode(
  { suspect, background }: Episode,
  first: Change,
  end: string | undefined,
  chars = SUMMARY_QUOTE_CHARS,
): string {
  const opening =
    background &&
    { startup: 'at start-up, ', steady: 'throughout, ', stray: 'scattered rare errors: ' }[background];
  const missed = suspect?.event && suspect !== first ? `${suspect.nodes[0]} ${EVENTS[suspect.event]}; ` : '';
  return `${opening ?? ''}${missed}${describeAction(first, chars, end)}`;
}

const SUMMARY_QUOTE_CHARS = 130;

const METRIC_CHARS = 160;
