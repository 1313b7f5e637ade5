import type { Failure } from '../../logs/requests/served-request.ts';
import type { Contrast, Excerpt, StreamExcerpt } from './excerpt.ts';

interface FactBase {
  /** Opaque key that the caller gave the stream. */
  stream: string;
  startMs: number;
  endMs: number;
  /** The evidence lines: at most 8, in time order. */
  excerpts: Excerpt[];
  /** A few pairs of records, for facts that only show in a comparison of two. */
  contrasts?: Contrast[];
}

/** A gap between two records that is much longer than usual for the stream, and passed the test for a change. */
export interface SilenceFact extends FactBase {
  kind: 'silence';
  gapMs: number;
  /** The mean time between its records before the gap. */
  typicalGapMs: number;
  /** The number of records that the baseline rate predicts for the gap. */
  expected: number;
  /** 4 for each factor of ten between this gap and the longest usual one. */
  surprise: number;
  before: Excerpt;
  /** Undefined if the stream never logged again while others did. */
  after: Excerpt | undefined;
}

/** A duration field of a template is far above its baseline for a while. */
export interface LatencyShiftFact extends FactBase {
  kind: 'latency-shift';
  templateId: number;
  field: string;
  /** The baseline median. */
  usualMs: number;
  /** The median within the interval. */
  shiftedMs: number;
  /** The median of the interval's first bin. */
  initialMs: number;
  /** The number of sampled records in the interval. */
  count: number;
}

/** A gauge (memory, queue depth, open handles) grows steadily. */
export interface GrowthFact extends FactBase {
  kind: 'growth';
  templateId: number;
  field: string;
  from: number;
  to: number;
  perMinute: number;
  /** Whether the values have a size unit. If so, the amounts are in bytes. */
  inBytes: boolean;
  /** The share of all movement that was upward, 0.5 to 1. */
  monotone: number;
  /** It dropped sharply afterward, as after a restart or garbage collection. */
  fellBack: boolean;
}

/** A numeric field leaves its normal range for a while. */
export interface ValueShiftFact extends FactBase {
  kind: 'value-shift';
  templateId: number;
  field: string;
  /** The baseline median and the median during the shift. */
  from: number;
  to: number;
}

/** One counter of a template grows while another, which should grow with it, is stalled. */
export interface NoProgressFact extends FactBase {
  kind: 'no-progress';
  templateId: number;
  growing: string;
  stuck: string;
  /** The increase of the growing counter during the stall. */
  grownBy: number;
}

/** Ids that normally occur once in a template occur repeatedly. */
export interface DuplicateFact extends FactBase {
  kind: 'duplicate';
  templateId: number;
  field: string;
  /** The number of distinct ids that occur more than once. */
  ids: number;
  /** The number of records beyond the first for each id. */
  extra: number;
}

/** Values are missing from a sequence that is normally contiguous. */
export interface SequenceHoleFact extends FactBase {
  kind: 'sequence-hole';
  templateId: number;
  field: string;
  missing: number;
  received: number;
  /** The stream that logged the missing values, presumably as their sender. */
  sentBy?: string;
}

/** Many values of a sequence arrive after higher ones for a while. */
export interface OutOfOrderFact extends FactBase {
  kind: 'out-of-order';
  templateId: number;
  field: string;
  /** The number of late values, and of all values in the interval. */
  late: number;
  among: number;
  /** The median number of positions by which they were late. */
  places: number;
  /** The stream that logged the same values in order, presumably as their sender. */
  sentBy?: string;
}

/** Messages from one stream reach another much later than usual for a while. */
export interface LateTransferFact extends FactBase {
  kind: 'late-transfer';
  /** The sender; `stream` is the receiver. */
  from: string;
  field: string;
  /** The median delay from the sender's record to the receiver's: at baseline and during the interval. */
  usualMs: number;
  lateMs: number;
  count: number;
  /** Whether similar messages from another sender arrived on time during the interval. */
  isSenderSpecific: boolean;
}

/** One value of a key field takes most of a template's records for a while. */
export interface HotKeyFact extends FactBase {
  kind: 'hot-key';
  templateId: number;
  field: string;
  value: string;
  /** Its share of the records at baseline and during the interval. */
  usualShare: number;
  share: number;
  count: number;
}

/** Two updates of one key start from the same value, so one of them is lost. */
export interface SameBeforeFact extends FactBase {
  kind: 'same-before';
  templateId: number;
  /** Empty if the records have no key. */
  keyField: string;
  beforeField: string;
  afterField: string;
  conflicts: number;
  excerpts: StreamExcerpt[];
}

/** The same error recurs for the same inputs. */
export interface RepeatedErrorFact extends FactBase {
  kind: 'repeated-error';
  times: number;
}

/** Records of a template contain older versions of entities than were logged well before. */
export interface StaleVersionFact extends FactBase {
  kind: 'stale-version';
  templateId: number;
  /** The field that identifies the entities. */
  field: string;
  stale: number;
  /** All records of the template in the interval. */
  among: number;
}

/** A stream's clock stepped back. `startMs` is the time before the step, `endMs` the earlier time after it. */
export interface TimeBackwardsFact extends FactBase {
  kind: 'time-backwards';
  /** Negative. */
  jumpMs: number;
}

/** A stream's clock stepped forward by about as much as it stepped back at another time. */
export interface TimeForwardsFact extends FactBase {
  kind: 'time-forwards';
  jumpMs: number;
}

/** Ids of one template never appear in the template that normally follows it. */
export interface MissingAnswerFact extends FactBase {
  kind: 'missing-answer';
  field: string;
  /** The sender, and the number of distinct ids that it logged. */
  sent: { stream: string; ids: number };
  /** Whether all similar messages from another sender arrived. */
  isSenderSpecific: boolean;
  missing: number;
}

export type QueueFact = FactBase & Queue;
export type BadRequestsFact = FactBase & BadRequests;
type BadRouteFact = FactBase & BadRoute;

/** A structural fact. It is derived from timing, rates, numbers and ids, without interpreting the message text. */
export type Fact =
  | SilenceFact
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
  | BadRequestsFact
  | BadRouteFact;

/** The messages that one instance processed while a queue grew, and the number that its earlier rate predicts. */
export interface Pace {
  stream: string;
  done: number;
  expected: number;
}

/**
 * A backlog between two services. `startMs` is the send time of the first delayed message, and `endMs` is when the
 * queue was longest. The stream is an instance of the receiver.
 */
export interface Queue {
  kind: 'queue';
  /** The instances of the sender. */
  senders: string[];
  field: string;
  /** The instances of the receiver. */
  paces: Pace[];
  /** It grew because more was sent, not because less was processed. */
  isFlood: boolean;
  /** Messages sent per second, before and during the growth. */
  usualPerS: number;
  sentPerS: number;
  /** The number of messages waiting at `endMs`. */
  depth: number;
  usualWaitMs: number;
  longestWaitMs: number;
  /**
   * `drained`: all were processed. `draining`, `growing`: the trend when the logs end. `lost`: the receiver skipped
   * them and continued with later ones.
   */
  outcome: 'drained' | 'draining' | 'growing' | 'lost';
  /** When the last delayed message was processed, or the end of the logs. */
  untilMs: number;
  /** The sender's records of some messages that were never processed. */
  unprocessed: StreamExcerpt[];
  /** The one message that the receiver keeps failing on, with its first error record. */
  stuckAt: { tries: number; first: StreamExcerpt } | undefined;
  /** The streams that get their messages through the receiver. */
  downstream: string[];
  /** Whether messages that the receiver did not log appear in the downstream logs. */
  reachedDownstream: boolean;
}

/** Requests that a stream served or proxied failed or were slow far more often than at baseline. */
interface BadRequests {
  kind: 'bad-requests';
  /** Why they got no response, or else `error` (5xx), `slow` or `rejected` (4xx). */
  problem: Failure | 'error' | 'slow' | 'rejected';
  /** Their most common status. */
  status: number;
  /** The stream's names for the service, its affected servers, and its servers that were in use and unaffected. */
  service: string | undefined;
  servers: string[];
  healthyServers: string[];
  /** The bad requests, all requests in the interval, and the bad ones that another server then answered. */
  count: number;
  among: number;
  retried: number;
  /** The usual duration of their routes, and the geometric mean duration of the bad ones. */
  usualMs: number | undefined;
  tookMs: number;
}

/** The same for one route. */
interface BadRoute extends Omit<BadRequests, 'kind'> {
  kind: 'bad-route';
  /** For example `GET /books/*`. */
  route: string;
  /** The number of other routes of the service that were in use and unaffected. */
  healthyRoutes: number;
  /** The number of requests that the route's mean rate predicts for the interval. */
  expected: number;
}
