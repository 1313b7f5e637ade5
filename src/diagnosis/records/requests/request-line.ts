import type { LogEvent } from '../../../logs/event.ts';
import { retain } from '../../../logs/lazy-event.ts';
import { FAILURE_TEXTS, type Failure, type ServedRequest } from '../../../logs/requests/served-request.ts';
import type { Attribute } from '../../../requests/attributes.ts';
import type { Operation, Request, Trace } from '../../../requests/request.ts';
import type { RecordTable } from '../table/record-table.ts';

/** nginx's status for a request whose client disconnected. */
const CLIENT_CLOSED = 499;

interface Line {
  readonly file: string;
  readonly record: LogEvent;
}

/** The line of a row. An indexed one is not parsed, so that many can be held. */
export function lineAt(table: RecordTable, row: number): Line {
  return { file: table.fileOf(row), record: table.event(row) };
}

/** What is known about a line besides its request. */
interface LineContext {
  readonly operation: Operation;
  /** The key of the stream that wrote it, and the name of its node. */
  readonly stream: string;
  readonly node: string;
  readonly weight: number;
}

/** A request that a line of a log reports. It is a trace by itself. */
export class RequestLine implements Request, Trace {
  readonly operation: Operation;
  readonly timeMs: number;
  readonly durationMs: number;
  readonly outcome: Request['outcome'];
  readonly error: string | undefined;
  readonly attributes: readonly Attribute[];
  readonly resource: readonly Attribute[];
  /** No trace id is stored, because a change quotes the line, which shows any. */
  readonly id = undefined;
  readonly parent = undefined;
  readonly isBaseline = false;
  readonly stream: string;
  readonly node: string;
  readonly weight: number;
  readonly status: number;
  readonly failure: Failure | undefined;
  /** The writer's names for the service that it called and for the server that it tried. */
  readonly callee: string | undefined;
  readonly upstream: string | undefined;
  readonly file: string;
  readonly #record: Line['record'];

  constructor(
    { file, record }: Line,
    served: ServedRequest,
    context: LineContext,
    { attributes, resource }: Pick<Request, 'attributes' | 'resource'> = { attributes: [], resource: [] },
  ) {
    const { status = 0, failure, durationMs, isLoggedAtEnd } = served;
    const isRejected = status >= 400 && status !== CLIENT_CLOSED;
    this.operation = context.operation;
    this.timeMs = (record.timeMs ?? 0) - (isLoggedAtEnd ? durationMs || 0 : 0);
    this.durationMs = durationMs ?? Number.NaN;
    this.outcome = failure || status >= 500 ? 'failed' : isRejected ? 'rejected' : 'ok';
    this.error = failure ? FAILURE_TEXTS[failure] : this.outcome === 'ok' ? undefined : `status ${status}`;
    this.attributes = attributes;
    this.resource = resource;
    this.stream = context.stream;
    this.node = context.node;
    this.weight = context.weight;
    this.status = status;
    this.failure = failure;
    this.callee = served.service;
    this.upstream = served.upstream;
    this.file = file;
    this.#record = record;
  }

  get line(): number {
    return this.#record.line;
  }

  /** The time of its record, which may be the end of the request. */
  get loggedMs(): number {
    return this.#record.timeMs ?? this.timeMs;
  }

  get ownMs(): number {
    return this.durationMs;
  }

  get isUnanswered(): boolean {
    return this.failure !== undefined;
  }

  get children(): readonly Request[] {
    return [];
  }

  get trace(): Trace {
    return this;
  }

  get requests(): readonly Request[] {
    return [this];
  }

  parse(): LogEvent {
    return retain(this.#record);
  }
}

export function isRequestLine(request: Request): request is RequestLine {
  return request instanceof RequestLine;
}
