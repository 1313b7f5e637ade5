/**
 * Groups the failed spans of a survey by operation and message, however rare they are, for `diagnosis/facts/spans.ts`.
 * An error that is only passed up a trace is reported once, at the deepest span that states it.
 */

import { lengthOf } from '#common/interval';
import { MIN_FACTOR } from '#common/statistics/change-test';
import { shapeOf } from '#formats/logs/templates/shape';
import { inOrder, nameOf, type Request } from '#telemetry/requests/request';
import { type AddressMention, addressesIn, joinHostPort } from '#telemetry/system/address';
import { addsNothing, MAX_COMPARED_CHARS, sharesText } from './error-messages.ts';
import { familyOfName } from './peers/names.ts';
import type { RequestSurvey } from './survey.ts';
import { countOf, largestFirst } from './weights.ts';

/** The spans of one operation, on nodes that do the same work, whose messages differ only in numbers and ids. */
export interface FailedSpans {
  /** In time order. */
  readonly spans: readonly [Request, ...Request[]];
  /** The first of the spans that names the most frequently named peer. */
  readonly example: Request;
  /** Whether the error arose in these spans. If not, they restate a child's error in their own words. */
  readonly isOrigin: boolean;
  /** The ancestors of these spans that fail with the same error. */
  readonly passedTo: readonly Request[];
  /**
   * `usual`: the rate per trace is at most `MIN_FACTOR` (3) times that of the baseline. `steady`: there is no baseline,
   * and the spans are scattered over the input.
   */
  readonly behavior: 'new' | 'steady' | 'usual';
}

/**
 * Errors are steady if they cover `share` of the input, and random times would be as close together with a probability
 * of at least `chance`. In an input of 10 minutes, 2 errors must be 2 minutes apart, and 10 errors must cover about 5
 * minutes.
 */
const STEADY = { share: 0.2, chance: 0.01 };
const BEFORE_ADDRESS = /(?<=[a-z])(?=(?:\d{1,3}\.){3}\d{1,3}:\d)/g;

/** Sorts new errors before steady and usual ones, origins before restated errors, and then by count and depth. */
export function findFailedSpans({ requests, entries, span }: RequestSurvey): FailedSpans[] {
  const failed = requests.filter(({ outcome }) => outcome === 'failed');
  const passedOn = new Map<Request, Request[]>();
  const statedBy = new Map<Request, Request>();
  // Children come after their parents.
  for (const request of failed.toReversed()) {
    const below = request.error === undefined ? request.children : [];
    const source = below.find(
      (child) =>
        child.outcome === 'failed' && child.isSurvived === request.isSurvived && repeats(request, child),
    );
    const stating = (source && statedBy.get(source)) ?? request;
    statedBy.set(request, stating);
    if (stating !== request) passedOn.getOrInsert(stating, []).push(request);
  }
  const depths = new Map<Request | undefined, number>();
  for (const trace of new Set(failed.map((request) => request.trace)))
    for (const request of trace.requests) depths.set(request, (depths.get(request.parent) ?? 0) + 1);
  const [traces = 0, usualTraces = 0] = [false, true].map((isBaseline) =>
    countOf(entries.filter(({ trace }) => trace.isBaseline === isBaseline)),
  );
  const reported = failed.filter((request) => statedBy.get(request) === request).sort(inOrder);
  const kinds = [...Map.groupBy(reported, kindOfSpan).values()].flatMap((all): FailedSpans | [] => {
    const current = all.filter(({ trace }) => !trace.isBaseline);
    const [first, ...later] = current;
    if (first === undefined) return [];
    const usual = countOf(all) - countOf(current);
    const isUsual = usual > 0 && countOf(current) * usualTraces <= MIN_FACTOR * usual * traces;
    const isSteady = usualTraces === 0 && isScattered(current, lengthOf(span));
    return {
      spans: [first, ...later],
      example: largestFirst(current, peerNamedBy)[0]?.[1][0] ?? first,
      isOrigin: current.some(({ error }) => error !== undefined),
      passedTo: current.flatMap((request) => passedOn.get(request) ?? []),
      behavior: isUsual ? 'usual' : isSteady ? 'steady' : 'new',
    };
  });
  const rankOf = ({ behavior }: FailedSpans): number => ['new', 'steady', 'usual'].indexOf(behavior);
  return kinds.sort(
    (a, b) =>
      rankOf(a) - rankOf(b) ||
      Number(b.isOrigin) - Number(a.isOrigin) ||
      countOf(b.spans) - countOf(a.spans) ||
      Number(a.example.isSurvived) - Number(b.example.isSurvived) ||
      (depths.get(b.example) ?? 0) - (depths.get(a.example) ?? 0),
  );
}

/**
 * Whether spans are steady by the limits of `STEADY`. The range of n uniform times is at most c with the probability
 * n·c^(n-1) - (n-1)·c^n. A trace is one event.
 */
function isScattered(spans: readonly Request[], inputMs: number): boolean {
  const events = new Set(spans.map(({ trace }) => trace)).size;
  const share = ((spans.at(-1)?.timeMs ?? 0) - (spans[0]?.timeMs ?? 0)) / inputMs;
  const chance = events * share ** (events - 1) - (events - 1) * share ** events;
  return events > 1 && share >= STEADY.share && chance >= STEADY.chance;
}

function kindOfSpan({ operation: { service, name }, status, message = '' }: Request): string {
  return [familyOfName(service), name, status, shapeOf(message)].join('\n');
}

/** Whether the message of a span adds nothing to that of its failed child. */
function repeats({ message = '' }: Request, { message: below = '', operation }: Request): boolean {
  return addsNothing(message, nameOf(operation)) || sharesText(message, below);
}

/** The addresses in a message, including an IP address with a port that directly follows a word: `dial10.0.0.1:80`. */
export function addressesOf(message: string): AddressMention[] {
  return addressesIn(message.slice(0, MAX_COMPARED_CHARS).replace(BEFORE_ADDRESS, ' '));
}

/**
 * The peer that a span points to: its callee, unless the callee answered successfully and in time. Otherwise the first
 * address in the span's message.
 */
export function peerNamedBy({
  callee: called,
  children,
  durationMs,
  message = '',
}: Request): string | undefined {
  const isAnswered = children.some((child) => child.outcome === 'ok' && child.durationMs < durationMs);
  const callee = isAnswered ? undefined : called;
  const [address] = callee === undefined ? addressesOf(message) : [];
  if (address === undefined) return callee;
  return address.port === undefined ? address.host : joinHostPort(address.host, address.port);
}
