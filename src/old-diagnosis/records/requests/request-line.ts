import type { LogEvent } from '../../../logs/event.ts';
import { retain } from '../../../logs/lazy-event.ts';
import { FAILURE_TEXTS, type Failure } from '../../../logs/requests/served-request.ts';
import type { Attribute } from '../../../requests/attributes.ts';
import type { Operation, Request, Trace } from '../../../requests/request.ts';
import type { RecordTable } from '../table/record-table.ts';
import type { RequestKind } from '../table/request-kinds.ts';
import type { RowAttributes } from './row-attributes.ts';

/** nginx's status for a request whose client disconnected. */
const CLIENT_CLOSED = 499;
const NO_CHILDREN: readonly Request[] = [];

/** What the lines of one kind of request in one stream have in common. */
export interface LoggedRequest extends RequestKind, Pick<Request, 'operation' | 'outcome' | 'error'> {
  readonly table: RecordTable;
  /** The key of the stream that wrote them, and the name of its node. */
  readonly stream: string;
  readonly node: string;
}

export function outcomeOf({ status = 0, failure }: RequestKind): Pick<Request, 'outcome' | 'error'> {
  const isRejected = status >= 400 && status !== CLIENT_CLOSED;
  const outcome = failure || status >= 500 ? 'failed' : isRejected ? 'rejected' : 'ok';
  return {
    outcome,
    error: failure ? FAILURE_TEXTS[failure] : outcome === 'ok' ? undefined : `status ${status}`,
  };
}

/** A request that a row of the table reports. It is a trace by itself, and small, since there may be many. */
export class RequestLine implements Request, Trace {
  readonly operation: Operation;
  readonly timeMs: number;
  readonly durationMs: number;
  readonly attributes: readonly Attribute[];
  readonly resource: readonly Attribute[];
  readonly weight: number;
  readonly #kind: LoggedRequest;
  readonly #row: number;

  constructor(
    kind: LoggedRequest,
    row: number,
    durationMs: number,
    weight: number,
    attributes: RowAttributes,
  ) {
    this.operation = kind.operation;
    this.timeMs = (kind.table.timeOf(row) ?? 0) - (kind.isLoggedAtEnd ? durationMs || 0 : 0);
    this.durationMs = durationMs;
    this.attributes = attributes.of(row, kind.upstream);
    this.resource = attributes.resourceOf(row, kind.node);
    this.weight = weight;
    this.#kind = kind;
    this.#row = row;
  }

  get outcome(): Request['outcome'] {
    return this.#kind.outcome;
  }

  get error(): string | undefined {
    return this.#kind.error;
  }

  get status(): number {
    return this.#kind.status ?? 0;
  }

  get failure(): Failure | undefined {
    return this.#kind.failure;
  }

  get isUnanswered(): boolean {
    return this.#kind.failure !== undefined;
  }

  /** The writer's name for the service that it called. */
  get callee(): string | undefined {
    return this.#kind.service;
  }

  /** The writer's name for the server that it tried. */
  get upstream(): string | undefined {
    return this.#kind.upstream;
  }

  get stream(): string {
    return this.#kind.stream;
  }

  get node(): string {
    return this.#kind.node;
  }

  get file(): string {
    return this.#kind.table.fileOf(this.#row);
  }

  get line(): number {
    return this.#kind.table.lineOf(this.#row);
  }

  /** The time of its record, which may be the end of the request. */
  get loggedMs(): number {
    return this.#kind.table.timeOf(this.#row) ?? this.timeMs;
  }

  get ownMs(): number {
    return this.durationMs;
  }

  /** No trace id is stored, because a change quotes the line, which shows any. */
  get id(): undefined {
    return undefined;
  }

  get parent(): undefined {
    return undefined;
  }

  get isBaseline(): boolean {
    return false;
  }

  get children(): readonly Request[] {
    return NO_CHILDREN;
  }

  get trace(): Trace {
    return this;
  }

  get requests(): readonly Request[] {
    return [this];
  }

  parse(): LogEvent {
    return retain(this.#kind.table.event(this.#row));
  }
}

export function isRequestLine(request: Request): request is RequestLine {
  return request instanceof RequestLine;
}
