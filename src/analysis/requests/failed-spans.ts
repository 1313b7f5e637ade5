/** The kinds of failed spans, however rare. An error that is only passed up a trace is told once, where it arose. */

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
  /** The first that names the most frequent peer. */
  readonly example: Request;
  /** Whether the error arose in them. Otherwise they word one from below in their own way. */
  readonly isOrigin: boolean;
  /** The spans above them that fail with the same error. */
  readonly passedTo: readonly Request[];
  /** `usual`: the baseline has them about as often. `steady`: they span the input, and there is no baseline. */
  readonly behavior: 'new' | 'steady' | 'usual';
}

/** Errors span the input if they cover this share of it, and chance would put them so close together this often. */
const STEADY = { share: 0.2, chance: 0.01 };
const BEFORE_ADDRESS = /(?<=[a-z])(?=(?:\d{1,3}\.){3}\d{1,3}:\d)/g;

/** The new before the steady, origins before their echoes, and then the most frequent and the deepest. */
export function findFailedSpans({ requests, entries, span }: RequestSurvey): FailedSpans[] {
  const failed = requests.filter(({ outcome }) => outcome === 'failed');
  const echoes = new Map<Request, Request[]>();
  const tellers = new Map<Request, Request>();
  // Children come after their parents.
  for (const request of failed.toReversed()) {
    const below = request.error === undefined ? request.children : [];
    const source = below.find(
      (child) =>
        child.outcome === 'failed' && child.isSurvived === request.isSurvived && repeats(request, child),
    );
    const teller = (source && tellers.get(source)) ?? request;
    tellers.set(request, teller);
    if (teller !== request) echoes.getOrInsert(teller, []).push(request);
  }
  const depths = new Map<Request | undefined, number>();
  for (const trace of new Set(failed.map((request) => request.trace)))
    for (const request of trace.requests) depths.set(request, (depths.get(request.parent) ?? 0) + 1);
  const [traces = 0, usualTraces = 0] = [false, true].map((isBaseline) =>
    countOf(entries.filter(({ trace }) => trace.isBaseline === isBaseline)),
  );
  const told = failed.filter((request) => tellers.get(request) === request).sort(inOrder);
  const kinds = [...Map.groupBy(told, kindOfSpan).values()].flatMap((all): FailedSpans | [] => {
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
      passedTo: current.flatMap((request) => echoes.get(request) ?? []),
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

/** The range of n uniform times is at most c with the probability n·c^(n-1) - (n-1)·c^n. A trace is one event. */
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

/** The addresses in a message, also one with a port that lacks the space before it. */
export function addressesOf(message: string): AddressMention[] {
  return addressesIn(message.slice(0, MAX_COMPARED_CHARS).replace(BEFORE_ADDRESS, ' '));
}

/** The callee of a span, unless that answered well and in time, or else the first address in its message. */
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
