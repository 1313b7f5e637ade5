/**
 * The common model of a request, which is built from spans or from log lines such as those of an access log. The
 * analyses of failures and latency work on this model, whatever the input format.
 */

import type { Period } from '#common/interval';
import type { Attribute } from './attributes.ts';

/** One kind of work of one service. Requests of the same kind share the object. */
export interface Operation {
  readonly service: string;
  readonly name: string;
}

/** One piece of work: a span, or a request that a line of a log reports. */
export interface Request {
  readonly operation: Operation;
  readonly timeMs: number;
  /** NaN if unknown. `ownMs` is the part in which the request did not wait for other requests of its trace. */
  readonly durationMs: number;
  readonly ownMs: number;
  /** Of a span: the time that no child covers, as its tree shows it. `ownMs` also allows for skew and lost parents. */
  readonly selfMs?: number;
  /** `rejected`: the request was answered with a client error. */
  readonly outcome: 'ok' | 'rejected' | 'failed';
  /** Why the request was not `ok`. Undefined if it only passed on the failure of a request below it. */
  readonly error: string | undefined;
  /** What a failed span says of its error, wherever that arose. */
  readonly message?: string | undefined;
  /** Whether a span above this one went on after this failure, and then failed for another reason. */
  readonly isSurvived?: boolean;
  /** The HTTP or gRPC status of its answer, or 0. */
  readonly status: number;
  /** Whether this is a wait for a connection from a pool, and not a call. */
  readonly isPoolWait?: boolean;
  /** Set for a consumer: the time since its message was sent, or NaN. */
  readonly queueMs?: number | undefined;
  readonly spanId?: string;
  readonly children: readonly Request[];
  /** The service or server that it called, and whether that is known to have given no answer. */
  readonly callee: string | undefined;
  readonly isUnanswered: boolean;
  readonly attributes: readonly Attribute[];
  /** The attributes of the process. */
  readonly resource: readonly Attribute[];
  readonly parent: Request | undefined;
  readonly trace: Trace;
  readonly file: string;
  readonly line: number;
  /** Set if the request is from a random sample: how many requests it stands for. */
  readonly weight?: number;
  /**
   * Set if the request is from a reduced capture, which keeps only examples of similar requests: the number and the
   * period of the requests like this one, itself included. See `weights.ts`.
   */
  readonly standsFor?: (Period & { readonly count: number; readonly kind: string }) | undefined;
}

/** The requests that one request from outside gave rise to. A line of a log is a trace by itself. */
export interface Trace {
  /** Normalized, and as the input has it. */
  readonly id: string | undefined;
  readonly writtenId?: string | undefined;
  /** Parents come before their children. */
  readonly requests: readonly Request[];
  /** Whether the trace is from a healthy run, which only shows what is normal. */
  readonly isBaseline: boolean;
}

/** The request through which a trace entered the system. */
export function entryOf(request: Request): Request {
  return request.trace.requests[0] ?? request;
}

/** Whether a request came into its service from outside. */
export function isServed({ parent, operation }: Request): boolean {
  return parent?.operation.service !== operation.service;
}

/**
 * The calls that a service made while serving a request, and its inner spans that have no children. Consumers are left
 * out.
 */
export function stepsIn(visit: Request): Request[] {
  const steps: Request[] = [];
  const inner = [visit];
  for (const { children } of inner)
    for (const child of children) {
      const isStep = child.callee !== undefined || child.children.length === 0 || isServed(child);
      if (child.queueMs === undefined) (isStep ? steps : inner).push(child);
    }
  return steps;
}

/** Compares requests by time. Those of a baseline come first. */
export function inOrder(a: Request, b: Request): number {
  return Number(b.trace.isBaseline) - Number(a.trace.isBaseline) || a.timeMs - b.timeMs;
}

/** `checkout POST /orders`. */
export function nameOf({ service, name }: Operation): string {
  return `${service} ${name}`.trim();
}
