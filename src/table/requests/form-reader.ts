/** Reads the requests that the rows of one form log. A record is parsed only if its values have not been seen. */

import { findLayout } from '../../logs/requests/access-logs.ts';
import { createRequestReader } from '../../logs/requests/request-reader.ts';
import { withoutIds } from '../../logs/requests/routes.ts';
import { parseTarget, type ServedRequest } from '../../logs/requests/served-request.ts';
import { createFieldReader } from '../../logs/requests/structured-logs.ts';
import { Hash, HashMap } from '../hashing.ts';
import type { RowRecord } from '../row-record.ts';
import type { TableAccess } from '../table-access.ts';

/** What many requests have in common: all but their duration and the ids in their target. */
export interface Exchange extends Pick<ServedRequest, 'status' | 'target' | 'service' | 'upstream'> {
  /** Whether it has a target that was not read, because its form has too many. */
  readonly isTargetUnread: boolean;
}

type Read = (record: RowRecord) => ServedRequest | undefined;

/** How the rows of a form give their request without being parsed. */
interface Plan {
  /** The values that determine the exchange, with and without its target. */
  readonly positions: readonly number[];
  readonly untargeted: readonly number[];
  /** Undefined if the form has no duration. */
  readonly duration: { position: number; unitMs: number } | undefined;
}

/** Finding a plan takes three parses for each value of a line, which pays only for a form with more rows than this. */
const MIN_PLANNED_ROWS = 32;
/** Every layout of a request has one of these words. The test saves parsing a record of most other forms. */
const REQUEST_WORDS =
  /GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS|HTTP|[sS]tatus(?:_?[cC]ode)?(?:=|\\?")|grpc|(?:Completed|Sent|Chunked|<--) \d/;

export class FormReader {
  /** Equal for forms that one logger wrote in the same layout. */
  readonly layout: unknown;
  /** That of the row which was read last. NaN if it has none. */
  durationMs = Number.NaN;
  readonly #access: TableAccess;
  readonly #read: Read;
  readonly #plan: Plan | undefined;
  readonly #budget: { targets: number };
  readonly #known = new HashMap<Exchange | null>();
  readonly #hash = new Hash();

  /**
   * Undefined if the form logs no request.
   * @param rows how many the form has
   * @param budget how many more records may be parsed for their target alone. All forms share it.
   */
  static open(
    access: TableAccess,
    row: number,
    rows: number,
    budget: { targets: number },
  ): FormReader | undefined {
    const { isScanned, isOverflow } = access.loaded.table.formOf(row);
    if (isOverflow || (isScanned && !REQUEST_WORDS.test(access.reader.firstLine(row)))) return undefined;
    const record = access.record(row);
    const read = readerFor(record);
    if (read?.(record) === undefined) return undefined;
    const plan = rows > MIN_PLANNED_ROWS ? planFor(access, row, read) : undefined;
    return new FormReader(access, read, findLayout(record.event.raw), plan, budget);
  }

  private constructor(
    access: TableAccess,
    read: Read,
    layout: unknown,
    plan: Plan | undefined,
    budget: { targets: number },
  ) {
    this.layout = layout;
    this.#access = access;
    this.#read = read;
    this.#plan = plan;
    this.#budget = budget;
  }

  /** Also sets `durationMs`. Rows with the same values mostly get the same object. */
  exchangeOf(row: number): Exchange | undefined {
    const plan = this.#plan;
    if (plan === undefined) return this.#parse(row, false);
    const { positions, untargeted, duration } = plan;
    let exchange = this.#known.get(this.#keyOf(row, 0, positions));
    if (exchange === undefined) {
      const isTargetUnread = positions.length > untargeted.length && this.#budget.targets-- <= 0;
      if (isTargetUnread) exchange = this.#known.get(this.#keyOf(row, 1, untargeted));
      if (exchange === undefined)
        exchange = this.#known.add(this.#hash, this.#parse(row, isTargetUnread) ?? null);
    }
    this.durationMs = duration
      ? this.#access.loaded.table.valueAt(row, duration.position) * duration.unitMs
      : Number.NaN;
    return exchange ?? undefined;
  }

  #keyOf(row: number, seed: number, positions: readonly number[]): Hash {
    const hash = this.#hash.start(seed);
    for (const position of positions) hash.addNumber(this.#access.loaded.table.valueAt(row, position));
    return hash;
  }

  #parse(row: number, isTargetUnread: boolean): Exchange | undefined {
    const request = this.#read(this.#access.record(row));
    if (request === undefined) return undefined;
    const { status, target, service, upstream, durationMs = Number.NaN } = request;
    this.durationMs = durationMs;
    return {
      status,
      service,
      upstream,
      isTargetUnread,
      target: isTargetUnread ? undefined : target && withoutIds(target),
    };
  }
}

function readerFor(first: RowRecord): Read | undefined {
  const ofEvent = createRequestReader(first.event);
  if (ofEvent !== undefined) return ({ event }) => ofEvent(event);
  const ofPairs = first.event.message.includes('status=') ? createFieldReader(pairsOf(first)) : undefined;
  return ofPairs && ((record) => ofPairs({ message: record.event.message, fields: pairsOf(record) }));
}

/** The `key=value` pairs of a message. Its method and path may stand before them: `GET /orders status=200`. */
function pairsOf(record: RowRecord): Record<string, unknown> {
  const request = parseTarget(record.event.message);
  return { ...Object.fromEntries(record.writtenFields()), ...(request && { request }) };
}

/** Undefined if the values of a row do not determine its request in a simple way. */
function planFor(access: TableAccess, row: number, read: Read): Plan | undefined {
  const dependenciesOf = (derive: (request: ServedRequest) => unknown) =>
    access.dependencies(row, (record) => {
      const request = read(record);
      return request && derive(request);
    });
  const answer = ({ status, service, upstream }: ServedRequest): string => `${status} ${service} ${upstream}`;
  const untargeted = dependenciesOf(answer);
  const whole =
    untargeted && dependenciesOf((request) => `${answer(request)} ${withoutIds(request.target ?? '')}`);
  // A change that spoils the whole request, such as one to `HTTP/1.1`, says nothing about the duration.
  const timed =
    whole &&
    dependenciesOf(({ durationMs }) => durationMs ?? null)?.filter(
      ({ probed }) => probed?.result !== undefined,
    );
  if (untargeted === undefined || whole === undefined || timed === undefined) return undefined;
  const { position = 0, probed } = timed[0] ?? {};
  const duration = probed && {
    position,
    unitMs: Number((Number(probed.result) / probed.value).toPrecision(12)),
  };
  const planned = duration && access.loaded.table.valueAt(row, position) * duration.unitMs;
  if (planned?.toPrecision(9) !== read(access.record(row))?.durationMs?.toPrecision(9)) return undefined;
  return {
    positions: whole.map((dependency) => dependency.position),
    untargeted: untargeted.map((dependency) => dependency.position),
    duration,
  };
}
