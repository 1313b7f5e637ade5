import type { Level } from '../logs/event.ts';
import type { Failure } from '../logs/requests/served-request.ts';
import type { Contrast, Excerpt, StreamExcerpt } from './excerpt.ts';

interface FactBase {
  /** Opaque key that the caller gave the stream. */
  stream: string;
  startMs: number;
  endMs: number;
  /** The lines that prove it, at most 8, in order of time. */
  excerpts: Excerpt[];
  /** Where it shows only in two records side by side: the first few such. */
  contrasts?: Contrast[];
}

/** Nobody wrote for much longer than this stream usually takes between two records. */
export interface SilenceFact extends FactBase {
  kind: 'silence';
  gapMs: number;
  /** A usual gap: at a usual moment the time between the record before and the one after. */
  typicalGapMs: number;
  /** Records that the usual rate would have written in the gap. */
  expected: number;
  /** From 0; grows by about 4 for each power of ten between the gap and the longest usual one. 2 is remarkable. */
  surprise: number;
  before: Excerpt;
  /** Undefined where the stream never spoke again although others did. */
  after: Excerpt | undefined;
}

/** A kind of record that surges over its usual rate. */
export interface BurstFact extends FactBase {
  kind: 'burst';
  templateId: number;
  count: number;
  usualPerMinute: number;
  level: Level | undefined;
}

/** A steady kind of record that stops or slows while the stream goes on speaking. */
export interface RateDropFact extends FactBase {
  kind: 'rate-drop';
  templateId: number;
  /** Records in the interval, and how many the usual rate would have written. */
  count: number;
  expected: number;
}

/** Durations in one field of one kind of record that are much longer than usual for a time. */
export interface LatencyShiftFact extends FactBase {
  kind: 'latency-shift';
  templateId: number;
  field: string;
  /** Median outside the interval. */
  usualMs: number;
  /** Median within it. */
  shiftedMs: number;
  /** Median of its first stretch. */
  initialMs: number;
  /** Records within it that were looked at. */
  count: number;
}

/** A stock (memory, a queue, open handles) that only grows. */
export interface GrowthFact extends FactBase {
  kind: 'growth';
  templateId: number;
  field: string;
  from: number;
  to: number;
  perMinute: number;
  /** Whether the records give a unit of size; then the amounts are bytes. */
  inBytes: boolean;
  /** Share of the movement that went upward, 0.5 to 1. */
  monotone: number;
  /** It dropped sharply afterwards (a restart, a collection). */
  fellBack: boolean;
}

/** A numeric field that leaves its usual range for a time. */
export interface ValueShiftFact extends FactBase {
  kind: 'value-shift';
  templateId: number;
  field: string;
  /** Usual median, and median while shifted. */
  from: number;
  to: number;
}

/** One counter of a kind of record grows while the one that should grow with it stands still. */
export interface NoProgressFact extends FactBase {
  kind: 'no-progress';
  templateId: number;
  growing: string;
  stuck: string;
  /** How far the growing one came meanwhile. */
  grownBy: number;
}

/** Ids that are usually seen once in a kind of record, seen again. */
export interface DuplicateFact extends FactBase {
  kind: 'duplicate';
  templateId: number;
  field: string;
  /** Distinct ids seen more than once. */
  ids: number;
  /** Surplus excerpts. */
  extra: number;
}

/** Values missing from a sequence that is usually without holes. */
export interface SequenceHoleFact extends FactBase {
  kind: 'sequence-hole';
  templateId: number;
  field: string;
  missing: number;
  received: number;
  /** Whether another stream logged the missing values (it sent them). */
  sentBy?: string;
}

/** Values of a sequence come after higher ones, for a time many of them. */
export interface OutOfOrderFact extends FactBase {
  kind: 'out-of-order';
  templateId: number;
  field: string;
  /** Values that came late, and all that came in that time. */
  late: number;
  among: number;
  /** By how many places the middle one of them was late. */
  places: number;
  /** The stream that logged the same values in their order: it sent them. */
  sentBy?: string;
}

/** Messages of one stream reach another much later than usual, for a time. */
export interface LateTransferFact extends FactBase {
  kind: 'late-transfer';
  /** The sender; `stream` is the receiver. */
  from: string;
  field: string;
  /** Middle time between the records of sender and receiver, usually and in that time. */
  usualMs: number;
  lateMs: number;
  count: number;
  /** Whether what another sends of the same kind came in time meanwhile. */
  isSenderSpecific: boolean;
}

/** One value of a key takes most of the records of a kind, for a time. */
export interface HotKeyFact extends FactBase {
  kind: 'hot-key';
  templateId: number;
  field: string;
  value: string;
  /** Its share of the records usually and in that time. */
  usualShare: number;
  share: number;
  count: number;
}

/** Two updates of one key start from the same value: one of them is lost. */
export interface SameBeforeFact extends FactBase {
  kind: 'same-before';
  templateId: number;
  /** Empty where the records carry no key. */
  keyField: string;
  beforeField: string;
  afterField: string;
  conflicts: number;
  /** Who wrote each of the excerpts, where several streams update the value. */
  writers?: string[];
}

/** Errors say the same of the same things again and again. */
export interface RepeatedErrorFact extends FactBase {
  kind: 'repeated-error';
  times: number;
}

/** Records of a kind hold older versions of things than were seen long before. */
export interface StaleVersionFact extends FactBase {
  kind: 'stale-version';
  templateId: number;
  /** What names the things. */
  field: string;
  stale: number;
  /** Records of the kind in that time. */
  among: number;
}

/** The clock of a stream was put back: `startMs` is the time before, `endMs` the (earlier) time after. */
export interface TimeBackwardsFact extends FactBase {
  kind: 'time-backwards';
  /** Negative. */
  jumpMs: number;
}

/** The clock of a stream was put forward: the counterpart of a backwards jump. */
export interface TimeForwardsFact extends FactBase {
  kind: 'time-forwards';
  jumpMs: number;
}

/** Ids of one kind of record that never came in the kind that usually follows. */
export interface MissingAnswerFact extends FactBase {
  kind: 'missing-answer';
  field: string;
  /** The sender, and the number of distinct ids that it logged. */
  sent: { stream: string; ids: number };
  /** Whether all came that another sent of the same kind. */
  isSenderSpecific: boolean;
  missing: number;
}

/** Ids that are usually handled by one of two streams, handled by both. */
export interface SharedIdFact extends FactBase {
  kind: 'shared-id';
  /** Usual time between the two records of an id; the excerpts are such pairs, the stream's first. */
  apartMs: number;
  other: string;
  templateId: number;
  field: string;
  ids: number;
}

/** Pieces of work that two streams hand to each other again and again. */
export interface HandedBackFact extends FactBase {
  kind: 'handed-back';
  /** The instances of the one and of the other, each with some of its records. */
  sides: { stream: string; excerpts: Excerpt[] }[][];
  templateId: number;
  ids: number;
  /** Records of either stream about them. */
  times: number;
}

/** The stream's clock is off: records of the same ids show effects before their causes or a constant shift. */
export interface ClockOffsetFact extends FactBase {
  kind: 'clock-offset';
  /** The stream it was compared with. */
  other: string;
  /** What the stream's clock shows less what it should show. */
  offsetMs: number;
  /** Pairs of records compared. */
  pairs: number;
}

export type QueueFact = FactBase & Queue;
export type BadRequestsFact = FactBase & BadRequests;
export type BadRouteFact = FactBase & BadRoute;

/** A structural fact: read off times, rates, numbers and ids, without knowing what the words mean. */
export type Fact =
  | SilenceFact
  | BurstFact
  | RateDropFact
  | LatencyShiftFact
  | GrowthFact
  | ValueShiftFact
  | NoProgressFact
  | DuplicateFact
  | SequenceHoleFact
  | SameBeforeFact
  | RepeatedErrorFact
  | StaleVersionFact
  | OutOfOrderFact
  | LateTransferFact
  | QueueFact
  | HotKeyFact
  | TimeBackwardsFact
  | TimeForwardsFact
  | MissingAnswerFact
  | SharedIdFact
  | HandedBackFact
  | BadRequestsFact
  | BadRouteFact
  | ClockOffsetFact;

/** How many messages one instance got done while a queue grew, and how many it would have at its pace before. */
export interface Pace {
  stream: string;
  done: number;
  expected: number;
}

/**
 * Messages pile up between two services. `startMs` is when the first was sent that had to wait, `endMs` when the queue was
 * longest; the stream is an instance of the receiver.
 */
export interface Queue {
  kind: 'queue';
  /** The instances of the sender. */
  senders: string[];
  field: string;
  /** The instances of the receiver. */
  paces: Pace[];
  /** It grew because more was sent, not because less was done. */
  isFlood: boolean;
  /** Messages sent in a second, before and while it grew. */
  usualPerS: number;
  sentPerS: number;
  /** Messages that waited at `endMs`. */
  depth: number;
  usualWaitMs: number;
  longestWaitMs: number;
  /** What became of them: all were done, it shrinks or grows as the logs end, or the receiver went on with later ones. */
  outcome: 'drained' | 'draining' | 'growing' | 'lost';
  /** When the last of them was done, or the logs end. */
  untilMs: number;
  /** The sender's records of some that were never done. */
  unprocessed: StreamExcerpt[];
  /** One message that the receiver fails at again and again meanwhile, by its first such record. */
  stuckAt: { tries: number; first: StreamExcerpt } | undefined;
  /** Who gets its messages by way of the receiver. */
  downstream: string[];
  /** Whether some that the receiver has not logged stand in the logs of these. */
  reachedDownstream: boolean;
}

/** Requests that a stream served or passed on went far worse than otherwise, for a time. */
export interface BadRequests {
  kind: 'bad-requests';
  /** Why they got no answer; or that it was a server error, late, or a client error. */
  problem: Failure | 'error' | 'slow' | 'rejected';
  /** The status of most of them, where one has the majority. */
  status: number;
  /** As the stream calls the group of servers, those of them that had the trouble, and those in use that had not. */
  service: string | undefined;
  servers: string[];
  healthyServers: string[];
  /** Bad requests, all of that time, and bad ones that another server answered. */
  count: number;
  among: number;
  retried: number;
  /** Of all other requests for the service; undefined where there are hardly any. */
  usualShare: number | undefined;
  /** Median duration of the service's requests, and geometric mean of the bad ones'. */
  usualMs: number | undefined;
  tookMs: number;
}

/** The same of the requests for one route. */
export interface BadRoute extends Omit<BadRequests, 'kind'> {
  kind: 'bad-route';
  /** `GET /books/*`. */
  route: string;
  /** Other routes of its service that were in use then, and had no trouble. */
  healthyRoutes: number;
  /** How many requests for it that time would have had at their mean pace. */
  expected: number;
}
