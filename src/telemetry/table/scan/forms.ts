/**
 * Gives each parsed record its form. A form is a group of records that differ only in their variable parts, called
 * slots: `17` in `job 17 failed`. Forms are looked up by a hash of the line's fixed words (line-scanner.ts), its level
 * and its failures.
 *
 * A batch is one line or JSON document that holds many records. The shape of a text is a hash of it without its
 * variable words. A member is a key of a JSON record. An inner failure is one that only a further line of a record
 * states.
 */

import { isMaskedByContext, isSecretName, maskFields } from '#common/safety/mask-secrets';
import { REDACTED } from '#common/safety/secrets/redaction';
import { detach } from '#common/shorten';
import { isProblem, type LogEvent } from '#formats/logs/event';
import { errorTexts, eventAttributes } from '#formats/logs/fields/attributes';
import { hasNoMessage, isJsonRecord, ownLine } from '#formats/logs/fields/record-values';
import { holdsLevel } from '#formats/logs/parsers/json/content';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import { isWire } from '#formats/logs/parsers/wire';
import { findLayout } from '#formats/logs/requests/access-logs';
import { createRequestReader } from '#formats/logs/requests/request-reader';
import { parseTarget } from '#formats/logs/requests/served-request';
import { errorLine, parseStackTrace } from '#formats/logs/stack-trace';
import { shapeOf } from '#formats/logs/templates/shape';
import {
  type FailureLine,
  failureLinesOf,
  innerFailureOf,
  linesBeyond,
  reportsFailure,
  statesFailure,
} from '../failure-lines.ts';
import { Hash, HashMap } from '../hashing.ts';
import type { Form, Slot, Table } from '../table.ts';
import { isFailure, type LineScanner } from './line-scanner.ts';
import { replaceWords } from './line-words.ts';

/** A string member with more values than this does not tell kinds of records apart. */
export const FEW_VALUES = 16;
const MAX_VALUE_CHARS = 80;
const MAX_KEY_CHARS = 80;
/** The template miner reads no further. */
const MAX_MESSAGE_CHARS = 2_000;

/** Once the limit on forms is reached, this share of the limit is added for records that report a problem. */
const RESERVED_SHARE = 0.05;

/** The slots that hold a line's time, from `first` to `last`. */
export interface SlotRange {
  first: number;
  last: number;
}

/** How a record is read: from its slots alone, as an element of a batch, or by the parsers with the lines around it. */
export type FormOrigin = 'scanned' | 'batched' | 'parsed';

export class Forms {
  readonly #table: Table;
  readonly #scanner: LineScanner;
  readonly #known = new HashMap<Form>();
  readonly #hash = new Hash();
  /** For records from batches whose line alone determines the form: that form, by the hash of the line. */
  readonly #ofWholeLines = new HashMap<Form>();
  readonly #lineHash = new Hash();
  readonly #worded = new HashMap<boolean>();
  readonly #textHash = new Hash();
  /** The hashes of the lines whose members `learnTextMembers` has seen. */
  readonly #examined = new HashMap<true>();
  /** Thousands of forms share a few dozen lists of slots. */
  readonly #slotLists = new HashMap<Slot[]>();
  /** By name, the values of the members of records without a message, up to one more than `FEW_VALUES`. */
  readonly #memberValues = new Map<string, Set<string>>();

  constructor(table: Table, scanner: LineScanner) {
    this.#table = table;
    this.#scanner = scanner;
  }

  get count(): number {
    return this.#table.forms.length;
  }

  /** Whether the limit on forms has been reached. */
  get isFull(): boolean {
    return this.#table.forms.length >= this.#table.limits.forms;
  }

  /**
   * The form of a record whose line has just been scanned.
   * @param findTime called for a new form
   */
  formOf(event: LogEvent, origin: FormOrigin, findTime: () => SlotRange | undefined): Form {
    const isScanned = origin === 'scanned';
    const { level, format } = event;
    const status = [requestStatus(event) ?? 0, isWire(event) ? 0 : this.#scanner.status].find(isFailure);
    const members = hasNoMessage(event) ? this.#membersOf(event) : undefined;
    const hash = this.#hash.start(this.#scanner.hash.low, this.#scanner.hash.high);
    hash.addText(`${level} ${format}`).addInt(status ?? 0);
    for (const value of members?.values() ?? []) hash.addText(value ?? '');
    if (!isScanned) hash.addNumber(members ? 0 : shapeOf(this.#withoutWords(event.message)));
    const isWhole = origin === 'batched' && this.#hasScannedAll(event);
    const lineHash = isWhole ? this.#lineHash.start(hash.low, hash.high) : undefined;
    const alike = lineHash && this.#ofWholeLines.get(lineHash);
    if (alike !== undefined) return alike;
    const form = this.#formWith(event, { isScanned, status, members }, findTime);
    return lineHash === undefined || this.isFull ? form : this.#ofWholeLines.add(lineHash, form);
  }

  /** The form of a record whose line is in `#hash`. */
  #formWith(
    event: LogEvent,
    { isScanned, status, members }: Pick<Form, 'isScanned' | 'status' | 'members'>,
    findTime: () => SlotRange | undefined,
  ): Form {
    const { level, format } = event;
    const hash = this.#hash;
    // The line alone does not determine a record that has further lines, or that is part of a document.
    let failure = isScanned ? undefined : failuresOf(event);
    if (failure !== undefined) {
      hash.addInt(Number(event.rest !== undefined));
      for (const line of [failure.exception ?? '', failure.cause ?? ''])
        hash.addText(EXCEPTION_NAME.exec(line)?.[0] ?? '').addNumber(shapeOf(line));
      hash.addNumber(shapeOf(failure.inner ?? ''));
      for (const { text } of failure.lines) hash.addNumber(shapeOf(text));
      hash.addInt(Number(event.isCut === true));
    }
    const known = this.#known.get(hash);
    if (known !== undefined) return known;
    failure ??= failuresOf(event);
    if (this.isFull && !this.#isReservedFor(event, failure)) return this.#overflowForm(event, status);
    const { low, high } = hash;
    const slots = this.#slotsWithout(findTime());
    return this.#add(hash.start(low, high), {
      id: this.#table.forms.length,
      level,
      format,
      status,
      message: revealsSecret(event) ? REDACTED : shortened(this.#withoutWords(event.message)),
      members,
      exception: failure.exception && shortened(failure.exception),
      cause: causeOf(failure),
      isWorded: !isWire(event) && fixedTextsOf(event).some((text) => this.#reportsFailure(text)),
      failureLines: failure.lines.length,
      otherFailureLines: linesBeyond(failure.lines, [failure.exception, failure.cause, failure.inner]).length,
      slots,
      isScanned,
      hasRest: event.rest !== undefined,
      isCut: event.isCut === true,
      isPlainJson: isPlainJson(event),
      isOverflow: false,
    });
  }

  /** A message has a form for each layout, level and status that it is logged with, and is judged once. */
  #reportsFailure(text: string): boolean {
    const hash = this.#textHash.start(Number(/\b0\b/.test(text))).addNumber(shapeOf(text));
    return this.#worded.get(hash) ?? this.#worded.add(hash, reportsFailure(text));
  }

  /** Whether a member has had few enough values so far to be part of the form of a record without a message. */
  hasFewValues(name: string): boolean {
    const values = this.#memberValues.get(name);
    return values !== undefined && values.size <= FEW_VALUES;
  }

  /**
   * Makes the JSON members that a record's message or level came from part of the form, for this line and all later ones.
   * @returns whether there was a new one, so that the line must be scanned again
   */
  learnTextMembers(event: LogEvent): boolean {
    const scanner = this.#scanner;
    const { fields, envelope, level, message } = event;
    if ((fields ?? envelope) === undefined || isWire(event) || hasNoMessage(event)) return false;
    // One look at each line form is enough.
    if (this.#examined.get(scanner.hash) !== undefined || this.isFull) return false;
    this.#examined.add(scanner.hash, true);
    let isChanged = false;
    for (let slot = 0; slot < scanner.slots; slot++) {
      const member = scanner.members[slot];
      if (member?.name === undefined || member.isText || scanner.isNumber[slot] === 1) continue;
      const text = scanner.textOf(slot);
      if (!isSourceOf(text, message, event.own?.raw) && !(level !== undefined && holdsLevel(text))) continue;
      member.isText = isChanged = true;
    }
    return isChanged;
  }

  /** Whether the scanner has seen all words of a record's message and errors, so that they are in its hash. */
  #hasScannedAll(event: LogEvent): boolean {
    const { lostMember, end } = this.#scanner;
    return !lostMember && end >= ownLine(event).length && end < MAX_MESSAGE_CHARS;
  }

  /** A part of the scanned line with `0` for each word that is a slot. */
  #withoutWords(text: string): string {
    const scanner = this.#scanner;
    if (scanner.wordSlots.length === 0) return text;
    return replaceWords(
      text,
      scanner.wordSlots.map((slot) => scanner.textOf(slot)),
      '0',
    );
  }

  #membersOf(event: LogEvent): Map<string, string | undefined> {
    const members = new Map<string, string | undefined>();
    for (const { name, value } of eventAttributes(event)) {
      const text = typeof value === 'string' || typeof value === 'boolean' ? String(value) : '';
      // The rows of a CSV file are all of one kind, unless they have times and a word without digits tells them apart.
      const isData = event.format === 'table' && (event.timeMs === undefined || /\d/.test(text));
      const isCandidate =
        !isData && text !== '' && text.length <= MAX_VALUE_CHARS && Number.isNaN(Number(text));
      if (isCandidate && !this.#memberValues.has(name)) this.#memberValues.set(name, new Set());
      if (isCandidate && this.hasFewValues(name)) this.#memberValues.get(name)?.add(text);
      const isFixed = isCandidate && this.hasFewValues(name) && this.#withoutWords(text) === text;
      members.set(this.#withoutWords(name), isFixed ? text : undefined);
    }
    return members;
  }

  #slotsWithout(time: SlotRange | undefined): Slot[] {
    const { slots, members, isNumber, wordSlots, words } = this.#scanner;
    const wordAt = (slot: number): Slot['word'] => {
      const position = words.chosen[wordSlots.indexOf(slot)];
      return position === undefined ? undefined : { position, isKey: this.#scanner.isKey(position) };
    };
    const hash = this.#hash.start(time?.first ?? -1, time?.last ?? -1);
    for (let slot = 0; slot < slots; slot++) hash.addInt(members[slot]?.id ?? 0).addInt(isNumber[slot] ?? 0);
    for (const slot of wordSlots) hash.addInt(slot).addText(JSON.stringify(wordAt(slot)));
    const known = this.#slotLists.get(hash);
    if (known !== undefined) return known;
    const all = Array.from({ length: slots }, (_, index) => ({
      index,
      member: members[index]?.name,
      isNumber: isNumber[index] === 1,
      word: wordAt(index),
    }));
    if (time !== undefined) all.splice(time.first, time.last - time.first + 1);
    return this.#slotLists.add(hash, all);
  }

  /** Whether a record gets one of the forms that are reserved for problems once the limit has been reached. */
  #isReservedFor({ level, message }: LogEvent, { cause, inner }: Failures): boolean {
    const { forms, limits } = this.#table;
    if (forms.length >= Math.floor((1 + RESERVED_SHARE) * limits.forms)) return false;
    return isProblem(level) || (cause ?? inner) !== undefined || statesFailure(message);
  }

  #overflowForm({ level, format }: LogEvent, status: number | undefined): Form {
    const hash = this.#hash.start(-1).addText(`${level} ${format} ${status}`);
    return (
      this.#known.get(hash) ??
      this.#add(hash, {
        id: this.#table.forms.length,
        level,
        format,
        status,
        message: '',
        members: undefined,
        exception: undefined,
        cause: undefined,
        isWorded: false,
        failureLines: 0,
        otherFailureLines: 0,
        slots: [],
        isScanned: false,
        hasRest: true,
        isCut: false,
        isPlainJson: false,
        isOverflow: true,
      })
    );
  }

  #add(hash: Hash, form: Form): Form {
    this.#table.forms.push(form);
    return this.#known.add(hash, form);
  }
}

/** Whether what was read as the end of the header is the key of a secret: `INFO password: ...`. */
function revealsSecret(event: LogEvent): boolean {
  const line = ownLine(event);
  const header = isJsonRecord(event) ? '' : line.slice(0, Math.max(0, line.indexOf(event.message)));
  const lastWord = header
    .slice(-MAX_KEY_CHARS)
    .split(/[^\w.-]/)
    .findLast(Boolean);
  return lastWord !== undefined && isSecretName(lastWord) && isMaskedByContext(event.message, line);
}

/** The message of a record, and the prose in its fields unless those are JSON, where it may vary within a form. */
function fixedTextsOf(event: LogEvent): string[] {
  const values = isJsonRecord(event) ? [] : Object.values(event.fields ?? {});
  return [
    event.message,
    ...values.flatMap((value) => (typeof value === 'string' && value.includes(' ') ? value : [])),
  ];
}

export function isPlainJson(event: LogEvent): boolean {
  return event.own === undefined && event.raw.startsWith('{') && isJsonRecord(event);
}

/**
 * The class of an exception. It is hashed separately, since a shape ignores a name with a digit: `AmazonS3Exception`.
 */
const EXCEPTION_NAME = /^[A-Za-z][\w.$]{0,200}(?:Exception|Error)\b/;

/** The exception of a record and its deepest cause: from its stack trace, its error members or its further lines. */
export function failureOf(event: LogEvent): Pick<Form, 'exception' | 'cause'> {
  if (isWire(event)) return { exception: undefined, cause: undefined };
  const trace = parseStackTrace(event);
  if (trace !== undefined) return trace;
  const { fields, message } = event;
  const errors =
    errorTexts(event).length === 0 ? [] : errorTexts({ fields: maskFields(fields ?? {}), message });
  const offset = event.rest === undefined ? undefined : errorLine(event);
  const line = offset ? (event.own ?? event).rest?.[offset - 1]?.trim() : undefined;
  return { exception: errors[0] ?? line, cause: errors.at(-1) ?? line };
}

interface Failures extends Pick<Form, 'exception' | 'cause'> {
  readonly lines: readonly FailureLine[];
  /** The text of `innerFailureOf`. */
  readonly inner: string | undefined;
}

function failuresOf(event: LogEvent): Failures {
  const { exception, cause } = failureOf(event);
  const lines = failureLinesOf(event);
  return {
    exception,
    cause,
    lines,
    inner: innerFailureOf(event, lines)?.text,
  };
}

/** A failure in a further line counts as a cause, so that its record is not of one kind with those that lack it. */
function causeOf({ cause, inner }: Failures): string | undefined {
  const both = cause !== undefined && inner !== undefined && cause !== inner;
  const text = both ? `${cause} | ${inner}` : (cause ?? inner);
  return text && shortened(text);
}

/** The status in a record's request line or in its columns, where no word may label it for the scanner. */
export function requestStatus(event: LogEvent): number | undefined {
  const { message, fields } = event;
  if (isJsonRecord(event))
    return parseTarget(message) === undefined ? undefined : findLayout(message)?.(message)?.status;
  if (fields === undefined && parseTarget(ownLine(event)) === undefined) return undefined;
  return createRequestReader(event)?.(event)?.status;
}

/** Whether a JSON string, as it is written, is a record's message or its line, or one of the two parts of `GET /orders`. */
function isSourceOf(written: string, message: string, line: string | undefined): boolean {
  if (written === '' || message === '') return false;
  // The parsers have removed the colors from the message.
  const text = stripEscapes(written.includes('\\') ? unescaped(written) : written);
  if (text.includes(line ?? message) && (line !== undefined || text.trim() === message.trim())) return true;
  if (line !== undefined && text.includes(message) && text.includes(' ')) return true;
  const target = parseTarget(message);
  return target !== undefined && message.split(' ', 3).length === 2 && message.split(' ').includes(text);
}

function unescaped(written: string): string {
  try {
    return JSON.parse(`"${written}"`);
  } catch {
    return written;
  }
}

/** A copy, since a slice would keep its whole line or document in memory. */
function shortened(text: string): string {
  return detach(text.slice(0, MAX_MESSAGE_CHARS));
}
