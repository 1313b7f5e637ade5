import type { LogEvent } from '../event.ts';
import { RecordValues } from '../fields/record-values.ts';
import { WordFilter } from '../indexing/word-filter.ts';
import { LazyEvent } from '../lazy-event.ts';
import { parseTarget } from '../requests/served-request.ts';
import { ShapeMemo } from './shape-memo.ts';

/** What `RecordValues` derives from any record, and from a request in a line of text. */
const DERIVED =
  /^(?:node|service|host|level|component|pid|file|exception|trace_id|span_id|message(?:\..*)?)$/is;
const DERIVED_FROM_REQUEST = /^(?:method|path|status|duration_ms|upstream|client|referrer|user_agent)$/i;
/** The members of an array are not named in the text. */
const ARRAY_MEMBER = /^(?:\d+|length)$/;

/** Rules out that an indexed record has a field, without parsing it. */
export class FieldFilter {
  readonly #words: WordFilter;
  readonly #isOfRequest: boolean;
  /** Whether the format supplies the name, as for the columns of an access log. An envelope is not part of a shape. */
  readonly #isSupplied: Record<'bare' | 'wrapped', ShapeMemo<boolean>>;

  constructor(name: string) {
    const innermost = name.split('.').findLast((key) => !ARRAY_MEMBER.test(key)) ?? '';
    this.#words = new WordFilter([DERIVED.test(name) ? '' : innermost]);
    this.#isOfRequest = DERIVED_FROM_REQUEST.test(name);
    // A format sets the key of a column even if the column is empty.
    const isSupplied = (event: LogEvent): boolean =>
      Object.keys({ ...event.fields, ...event.envelope }).some(
        (key) => key.toLowerCase() === name.toLowerCase(),
      ) || new RecordValues(event, { node: undefined, file: '' }).get(name) !== undefined;
    this.#isSupplied = { bare: new ShapeMemo(isSupplied), wrapped: new ShapeMemo(isSupplied) };
  }

  /** False only if the record lacks the field. The records of a block must come in order. */
  mayHave(event: LogEvent): boolean {
    if (!(event instanceof LazyEvent) || this.#words.mayMatch(event)) return true;
    const { isPlainJson, hasOwn, hasEnvelope } = event.label;
    if (this.#isOfRequest && !isPlainJson && (hasOwn || parseTarget(event.raw) !== undefined)) return true;
    return this.#isSupplied[hasEnvelope ? 'wrapped' : 'bare'].of(event) ?? true;
  }
}
