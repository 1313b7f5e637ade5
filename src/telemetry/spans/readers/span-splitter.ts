/**
 * Streams the spans out of JSON that may be too large to parse whole. The envelope is the JSON around a list of spans,
 * which may name their service. A resource is OpenTelemetry's description of the process that recorded some spans.
 */

import { isObject, type JsonObject, parseJson } from '#common/json';
import { JsonReader } from '#formats/json/reader';
import { parseWord } from '#formats/json/scan';
import { quoteLongIds, quoteNonFinite, repairStrings } from '#formats/json/text';
import type { JsonDefect, JsonVisitor } from '#formats/json/visitor';
import { SIGNAL_OF_LIST } from '#formats/otlp/schema';

/** Receives the output of a {@link SpanSplitter}, in document order. */
interface SplitReceiver {
  /** A span: an element of an array named `spans`, or a top-level one in bare mode. */
  element(value: JsonObject): void;
  /** An object that may contain spans begins. Returns a mark for `close`. */
  open(): number;
  /** That object ends. `envelope` is the object without its spans, if it is valid and a document or had spans. */
  close(mark: number, envelope: JsonObject | undefined, hadSpans: boolean): void;
}

/** An open object or array. */
interface OpenValue {
  readonly parent: OpenValue | undefined;
  readonly key: string;
  /** The value's members so far, without the spans. */
  readonly content: JsonObject | unknown[];
  readonly isSpanList: boolean;
  /** Whether any of the enclosing parts is an object. */
  readonly isInObject: boolean;
  /** From the receiver, which is notified of documents and of objects in arrays. */
  readonly mark: number | undefined;
  /** The size of the envelope before this value. */
  readonly charsBefore: number;
  hasSpans: boolean;
  isValid: boolean;
}

/** A longer span or string is skipped. */
const MAX_ELEMENT_BYTES = 8 * 1024 * 1024;
/** A document with more text around its spans is not a trace export. */
const MAX_ENVELOPE_CHARS = 64 * 1024 * 1024;
const SPAN_LISTS = new Set(['spans', 'observations', 'traceEvents']);
/**
 * Repeated resources are cached, up to this many characters each and in total. That is enough for thousands of pods.
 */
const KEPT_RESOURCES = { chars: 8_192, allChars: 8 * 1024 * 1024 };

/**
 * Extracts spans from JSON while holding only one span and the envelope around the spans. Spans are the elements of
 * the arrays in `SPAN_LISTS`; with `bare`, they are the top-level documents and array elements.
 */
export class SpanSplitter implements JsonVisitor<OpenValue> {
  /** Lines, documents and spans that could not be read. */
  broken = 0;
  /** Whether the input stopped inside a document. */
  truncated = false;
  readonly root: OpenValue;
  readonly #reader: JsonReader<OpenValue>;
  readonly #receiver: SplitReceiver;
  /** About the length of the envelope as text. */
  #chars = 0;
  /** Whether the next value is a resource. An export repeats each of them many times. */
  #isResource = false;
  readonly #resources = new Map<string, unknown>();
  #resourceChars = 0;

  constructor(receiver: SplitReceiver, bare: boolean) {
    this.#receiver = receiver;
    this.root = this.#createPart(undefined, '', [], bare);
    this.#reader = new JsonReader(this, {
      maxValueBytes: MAX_ELEMENT_BYTES,
      parse: (text) => this.#parse(text),
    });
  }

  /** The line on which the current span starts. */
  get line(): number {
    return this.#reader.line;
  }

  /** The caller may reuse the chunk after the call. */
  push(chunk: Buffer): void {
    this.#reader.push(chunk);
  }

  end(): void {
    this.#reader.end();
  }

  /** OTLP logs and metrics have their own readers. The envelope gets an empty list in their place. */
  skips(parent: OpenValue, key: string, isArray: boolean): boolean {
    if (!isArray || (SIGNAL_OF_LIST.get(key) ?? 'traces') === 'traces') return false;
    addMember(parent, key, []);
    return true;
  }

  enter(parent: OpenValue, key: string, isArray: boolean): OpenValue | undefined {
    this.#isResource = key === 'resource' && !isArray;
    if (this.#isResource || (parent.isSpanList && !isArray)) return undefined;
    const isSpanList = isArray && (parent.isSpanList || SPAN_LISTS.has(key));
    const part = this.#createPart(parent, key, isArray ? [] : {}, isSpanList);
    this.#grow(key.length + 2);
    return part;
  }

  value(parent: OpenValue, key: string, value: unknown): void {
    if (parent.isSpanList) {
      if (isObject(value)) this.#receiver.element(value);
    } else if (parent === this.root) this.#skipLine();
    else {
      addMember(parent, key, value);
      this.#grow(key.length + (typeof value === 'string' ? value.length : 0) + 2);
    }
  }

  leave(part: OpenValue, isComplete: boolean): void {
    const { parent = this.root, content, mark, hasSpans, isValid } = part;
    const isEnvelope = mark !== undefined && (hasSpans || !part.isInObject);
    parent.hasSpans ||= hasSpans;
    if (isEnvelope || !part.isInObject) this.#chars = part.charsBefore;
    else {
      addMember(parent, part.key, content);
      parent.isValid &&= isValid;
    }
    if (mark === undefined) return;
    if (isEnvelope && isComplete && !isValid) this.broken += 1;
    const isKnown = isEnvelope && isComplete && isValid && isObject(content);
    this.#receiver.close(mark, isKnown ? content : undefined, hasSpans);
  }

  defect(part: OpenValue, defect: JsonDefect): void {
    if (defect === 'truncated' || (defect === 'unclosed' && !part.isSpanList)) this.truncated = true;
    else if (defect === 'cut') this.broken += 1;
    else if (defect === 'unmatched' && part.isSpanList && part.isInObject) this.broken += 1;
    else if (part.isSpanList) this.broken += Number(defect === 'container');
    else if (part !== this.root) part.isValid = false;
    else if (defect === 'unmatched') this.broken += 1;
    else if (defect !== 'punctuation') this.#skipLine();
  }

  #parse(text: string): unknown {
    if (!this.#isResource) return parseValue(text);
    this.#isResource = false;
    this.#grow(text.length);
    let resource = this.#resources.get(text);
    if (resource === undefined) {
      resource = parseValue(text);
      if (text.length <= KEPT_RESOURCES.chars && this.#resourceChars < KEPT_RESOURCES.allChars) {
        this.#resourceChars += text.length;
        // The concatenation makes a copy. A slice would keep its whole chunk in memory.
        this.#resources.set(` ${text}`.trim(), resource);
      }
    }
    return resource;
  }

  #createPart(
    parent: OpenValue | undefined,
    key: string,
    content: OpenValue['content'],
    isSpanList: boolean,
  ): OpenValue {
    const isMember = isObject(parent?.content);
    return {
      parent,
      key,
      content,
      isSpanList,
      isInObject: isMember || parent?.isInObject === true,
      mark: isMember || Array.isArray(content) ? undefined : this.#receiver.open(),
      charsBefore: this.#chars,
      hasSpans: isSpanList,
      isValid: true,
    };
  }

  #grow(chars: number): void {
    this.#chars += chars;
    if (this.#chars > MAX_ENVELOPE_CHARS) this.#skipLine();
  }

  #skipLine(): void {
    this.broken += 1;
    this.#reader.skipLine();
  }
}

/** Parses a value, and repairs it if necessary, so that a flaw in one attribute does not lose the span. */
function parseValue(text: string): unknown {
  if (!text.startsWith('{')) return parseWord(text);
  const exact = quoteLongIds(text);
  return parseJson(exact) ?? parseJson(quoteNonFinite(repairStrings(exact)));
}

function addMember({ content }: OpenValue, key: string, value: unknown): void {
  if (Array.isArray(content)) content.push(value);
  else if (key !== '__proto__') content[key] = value;
}
