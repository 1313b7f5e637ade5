/**
 * Lets lines skip the parsers. The first line of a form is parsed, and its result shows which slots hold the time and
 * the writer, and which decide the level. Further lines of that form are read from their slots alone. What was learned
 * from the first line is the shortcut.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`. A
 * stream is the records of one file that name the same writer. An envelope is what a collector such as Docker wraps
 * around a line.
 *
 * A trial parse is one of a line with some slots changed, which shows what depends on those slots.
 */

import { maySpanSecret } from '#common/safety/secrets/secret-names';
import type { LogEvent } from '#formats/logs/event';
import type { FormatContext } from '#formats/logs/parsers/format';
import type { LoneRecord } from '#formats/logs/parsers/records/lone-record';
import { levelOfWord } from '#formats/logs/parsers/text/levels';
import { isWire } from '#formats/logs/parsers/wire';
import { Hash, HashMap } from '../hashing.ts';
import type { Form, Table, Writer } from '../table.ts';
import { Forms, isPlainJson, requestStatus } from './forms.ts';
import { JsonLayouts } from './json-layouts.ts';
import { LineScanner } from './line-scanner.ts';
import { LineTimes, type TimePlace } from './line-time.ts';
import { WordSlots } from './word-slots.ts';

/** How the lines with the same fixed words, and so the same hash, are read. */
interface Shortcut {
  /** Undefined if the lines have no time. */
  time: TimePlace | undefined;
  /** See `LoneRecord`. */
  isBare: boolean;
  /** The slots whose values select a variant, such as a numeric level. */
  keySlots: readonly number[];
  writerSlots: readonly number[];
  /** The variant of the first line, and of all lines if there are no key slots. */
  variant: Variant;
}

/** The lines with one hash that agree in their key slots. */
export interface Variant {
  /** Undefined for a line that is only a part of a record, or of a row. */
  form: Form | undefined;
  /** Stands for the writer's names without the parts that are in slots. */
  writerPattern: number;
}

/** The file that a line is from. */
export interface LineSource {
  readonly context: FormatContext;
  /** A copy of `context`, which trial parses may change. */
  readonly trial: FormatContext;
  /** The stream of each writer pattern with its slots' values. */
  readonly streamsByHash: HashMap<number>;
  streamOf(event: LogEvent): number;
  /** Parses a line in the trial context. Undefined unless it is a whole record that leaves the parsers as they were. */
  tryLine(line: string): LoneRecord | undefined;
}

const NO_SLOTS: readonly number[] = [];
/** On any scale of levels, these two numbers differ in meaning from each other or from the original. */
const TRIAL_NUMBERS = ['1', '555'];
/** A word with more digits than this holds no level. */
const MAX_TRIED_DIGITS = 3;
/** The caches stop growing at this size. A line that they lack is parsed. */
const MAX_CACHED = 500_000;

export class Shortcuts {
  readonly scanner = new LineScanner();
  readonly forms: Forms;
  readonly words = new WordSlots(this.scanner);
  readonly times = new LineTimes(this.scanner);
  /** The hash of the line that was read last, with all its words. */
  readonly lineHash = new Hash();
  /** What `read` found. A line that is only a part of a record has no form. */
  form: Form | undefined;
  variant: Variant | undefined;
  timeMs = Number.NaN;
  timePlace: TimePlace | undefined;
  stream = 0;
  isBare = false;
  /** The record of a line that `read` had to parse for its form. The caller clears it. */
  learned: LogEvent | undefined;
  /** False for lines that must always be parsed. */
  readonly #byHash = new HashMap<Shortcut | false>();
  readonly #layouts = new JsonLayouts(this.scanner, this.times);
  readonly #variants = new HashMap<Variant>();
  readonly #hash = new Hash();
  readonly #makesForms: boolean;

  /** @param makesForms false for the messages of rows, whose forms depend on the other cells too */
  constructor(table: Table, { makesForms = true }: { makesForms?: boolean } = {}) {
    this.#makesForms = makesForms;
    this.forms = new Forms(table, this.scanner);
  }

  /** Reads a line that is a whole record, or has an envelope. False if it has no shortcut. */
  read(bytes: Buffer, start: number, end: number, seed: number, source: LineSource): boolean {
    const { scanner } = this;
    scanner.scan(bytes, start, end, seed);
    this.lineHash.start(scanner.hash.low, scanner.hash.high);
    const shortcut = this.#byHash.get(scanner.hash) ?? this.#find(seed, source);
    if (shortcut === false) return false;
    const variant = shortcut.keySlots.length === 0 ? shortcut.variant : this.#variantOf(shortcut, source);
    if (variant === undefined) return false;
    const hash = this.#withValues(this.#hash.start(variant.writerPattern), shortcut.writerSlots);
    const stream = source.streamsByHash.get(hash);
    if (stream === undefined) return this.#learnStream(hash, source);
    this.timeMs = shortcut.time ? this.times.read(shortcut.time, source.context.time) : Number.NaN;
    this.timePlace = shortcut.time;
    this.variant = variant;
    this.form = variant.form;
    this.stream = stream;
    this.isBare = shortcut.isBare;
    return shortcut.time === undefined || !Number.isNaN(this.timeMs);
  }

  #withValues(hash: Hash, slots: readonly number[]): Hash {
    const { values } = this.scanner;
    for (let i = 0; i < slots.length; i++) hash.addNumber(values[slots[i] ?? 0] ?? 0);
    return hash;
  }

  #variantOf(shortcut: Shortcut, source: LineSource): Variant | undefined {
    const { low, high } = this.scanner.hash;
    const hash = this.#withValues(this.#hash.start(low, high), shortcut.keySlots);
    const known = this.#variants.get(hash);
    if (known !== undefined) return known;
    const event = this.#parse(source)?.event;
    if (event === undefined) return undefined;
    const count = this.forms.count;
    const form = this.#formOf(event, shortcut.time);
    if (form !== undefined && form.id >= count) this.learned = event;
    const variant = { form, writerPattern: this.#writerPattern(event, shortcut.writerSlots) };
    if (this.#variants.size < MAX_CACHED) this.#variants.add(hash, variant);
    // A member that proves to have many values no longer selects a form.
    if (form?.members !== undefined)
      shortcut.keySlots = shortcut.keySlots.filter((slot) => this.#isKeyMember(slot) !== false);
    return variant;
  }

  #formOf(event: LogEvent, time: TimePlace | undefined): Form | undefined {
    return this.#makesForms ? this.forms.formOf(event, 'scanned', () => time) : undefined;
  }

  /** The first line of each writer still goes to the parsers, since it may confirm a prefix as a name. */
  #learnStream(hash: Hash, source: LineSource): false {
    const event = source.streamsByHash.size < MAX_CACHED ? this.#parse(source)?.event : undefined;
    if (event !== undefined) source.streamsByHash.add(hash, source.streamOf(event));
    return false;
  }

  #find(seed: number, source: LineSource): Shortcut | false {
    const general = this.words.apply() ? this.#byHash.get(this.scanner.hash) : undefined;
    return general ?? this.#learn(seed, source);
  }

  #learn(seed: number, source: LineSource): Shortcut | false {
    const { scanner, forms } = this;
    if (forms.isFull || this.#byHash.size >= MAX_CACHED) return false;
    const line = scanner.lineWith(NO_SLOTS, String);
    source.trial.time.sawDateless = false;
    const record = scanner.lostMember || maySpanSecret(line) ? undefined : source.tryLine(line);
    if (record !== undefined && forms.learnTextMembers(record.event)) {
      scanner.scan(scanner.bytes, scanner.start, scanner.end, seed);
      this.words.apply();
      const known = this.#byHash.get(scanner.hash);
      if (known !== undefined) return known;
    }
    return this.#byHash.add(scanner.hash, (record && this.#shortcutOf(record, source)) ?? false);
  }

  #shortcutOf({ event, isBare, isPart }: LoneRecord, source: LineSource): Shortcut | undefined {
    const { members, ends, slots: count, end } = this.scanner;
    // A JSON value that was cut takes in the end of the line, which says how a request ended.
    if (isWire(event) && members[count - 1] !== undefined && (ends[count - 1] ?? 0) >= end) return undefined;
    const findTime = (): TimePlace | undefined => this.#timePlace(event, source);
    const time =
      event.timeMs !== undefined && isPlainJson(event)
        ? this.#layouts.placeOf(event.timeMs, source.trial.time, findTime)
        : findTime();
    if (time === undefined && event.timeMs !== undefined) return undefined;
    if (isPart) {
      const writerSlots = this.#writerSlots(event, [...Array(count).keys()]);
      const variant = { form: undefined, writerPattern: this.#writerPattern(event, writerSlots) };
      return { time, isBare, keySlots: NO_SLOTS, writerSlots, variant };
    }
    const form = this.#formOf(event, time);
    this.learned = event;
    const slots =
      form?.slots.map(({ index }) => index) ??
      [...Array(count).keys()].filter((slot) => time === undefined || slot < time.first || slot > time.last);
    const writerSlots = this.#writerSlots(event, slots);
    const keySlots = [
      // The scanner itself tells the levels of JSON members apart.
      ...(form?.isPlainJson ? [] : this.#decidingSlots(event, slots, writerSlots, source)),
      ...this.#statusSlots(event, slots),
      ...(form?.members === undefined ? [] : slots.filter((slot) => this.#isKeyMember(slot))),
    ];
    const variant = { form, writerPattern: this.#writerPattern(event, writerSlots) };
    return {
      time,
      isBare,
      keySlots: keySlots.length === 0 ? NO_SLOTS : keySlots,
      writerSlots: writerSlots.length === 0 ? NO_SLOTS : writerSlots,
      variant,
    };
  }

  /**
   * Where the record's time is in its line. If the time is written twice, the place is the one whose change alters the
   * parsed time.
   */
  #timePlace({ timeMs }: LogEvent, source: LineSource): TimePlace | undefined {
    const { time } = source.trial;
    const places = timeMs === undefined ? [] : this.times.find(timeMs, time, !time.sawDateless);
    if (timeMs !== undefined && places.length > 0 && this.#hasFractionApart(timeMs, source)) return undefined;
    if (places.length <= 1) return places[0];
    return places.find(({ first, last }) => {
      const slots = Array.from({ length: last - first + 1 }, (_, i) => first + i);
      const changed = this.#parse(source, slots, (text) => text.replace(SECOND_DIGIT, otherDigit));
      return changed !== undefined && changed.event.timeMs !== timeMs;
    });
  }

  /** Whether a member that is 0 in this line holds the fraction of its second, as `nanoOfSecond` does. */
  #hasFractionApart(timeMs: number, source: LineSource): boolean {
    const { members, values, isNumber, slots } = this.scanner;
    if (timeMs % 1_000 !== 0) return false;
    const zeros = [...Array(slots).keys()].filter(
      (slot) => members[slot] !== undefined && isNumber[slot] === 1 && values[slot] === 0,
    );
    return zeros.length > 0 && this.#parse(source, zeros, () => '555555555')?.event.timeMs !== timeMs;
  }

  /** The slots that the writer's names are made of, and the members that could be. */
  #writerSlots(event: LogEvent, slots: readonly number[]): number[] {
    const { scanner } = this;
    const names = namesOf(event);
    const varying = scanner.wordSlots.length > 0 ? names : names.filter((name) => /\d/.test(name));
    return slots.filter((slot) => {
      const member = scanner.members[slot];
      if (member?.isWriter === true) return true;
      const isList = scanner.bytes[scanner.starts[slot] ?? 0] === OPEN_BRACKET;
      if (member === undefined ? varying.length === 0 : !isList) return false;
      const text = scanner.textOf(slot);
      return (isList ? names : varying).some(
        (name) => text.includes(name) || name.split(/[^\w.-]/).includes(text),
      );
    });
  }

  #writerPattern(event: LogEvent, writerSlots: readonly number[]): number {
    const { scanner } = this;
    const { node, resource, origin, program } = event;
    let pattern = `${node}\0${resource?.service}\0${resource?.host}\0${resource?.isDeclared}\0${origin}\0${program}`;
    for (const [i, slot] of writerSlots.entries())
      pattern = `${pattern.replaceAll(scanner.textOf(slot) || '\u0001', String.fromCharCode(i + 2))}\0${scanner.members[slot]?.id}`;
    return new Hash().addText(pattern).low;
  }

  /** The slots on which the level or the writer depends, found by parsing the line with other numbers. */
  #decidingSlots(
    event: LogEvent,
    slots: readonly number[],
    writerSlots: readonly number[],
    source: LineSource,
  ): number[] {
    const { scanner } = this;
    const words = slots.filter((slot) => scanner.members[slot] === undefined);
    // The level may be part of a variable word: `local0.err`.
    const withLevel = words.filter(
      (slot) =>
        scanner.isNumber[slot] === 0 &&
        event.level !== undefined &&
        scanner
          .textOf(slot)
          .split(/[._-]/)
          .some((part) => /^[a-z]{3}/i.test(part) && levelOfWord(part) === event.level),
    );
    const tried = words.filter(
      (slot) =>
        !writerSlots.includes(slot) &&
        (scanner.isNumber[slot] === 1 || scanner.textOf(slot).replace(/\D/g, '').length <= MAX_TRIED_DIGITS),
    );
    const meaning = meaningOf(event);
    const decides = (some: readonly number[]): boolean =>
      TRIAL_NUMBERS.some((number) => {
        const changed = this.#parse(source, some, (text) => text.replace(/\d+/g, number));
        return changed === undefined || meaningOf(changed.event) !== meaning;
      });
    return [
      ...withLevel,
      ...(tried.length > 0 && decides(tried) ? tried.filter((slot) => decides([slot])) : []),
    ];
  }

  /** The slots that may hold the status of a request. */
  #statusSlots(event: LogEvent, slots: readonly number[]): number[] {
    const { scanner } = this;
    const status = requestStatus(event);
    const holdsStatus = (slot: number): boolean =>
      scanner.isNumber[slot] === 1
        ? scanner.values[slot] === status
        : scanner.textOf(slot).startsWith(`${status} `);
    return status === undefined ? [] : slots.filter(holdsStatus);
  }

  /** Whether a slot is a string member with few values. Undefined if it is no member. */
  #isKeyMember(slot: number): boolean | undefined {
    const { members, isNumber } = this.scanner;
    const name = members[slot]?.name;
    return name === undefined ? undefined : isNumber[slot] === 0 && this.forms.hasFewValues(name);
  }

  /** Parses the scanned line, with some of its slots rewritten. */
  #parse(
    source: LineSource,
    slots: readonly number[] = NO_SLOTS,
    rewrite: (text: string) => string = String,
  ): LoneRecord | undefined {
    return source.tryLine(this.scanner.lineWith(slots, rewrite));
  }
}

const OPEN_BRACKET = 91;
/** The last digit of the seconds, in a time of day or in a time since the epoch. */
const SECOND_DIGIT = /(?<=\d:\d\d:\d)\d|(?<=^\d{9})\d/;

function otherDigit(digit: string): string {
  return digit === '1' ? '2' : '1';
}

function meaningOf(event: LogEvent): string {
  return `${event.level} ${event.format} ${namesOf(event).join(' ')}`;
}

function namesOf({ node, resource, origin, program }: Writer): string[] {
  return [node, resource?.service, resource?.host, origin, program].filter((name) => name !== undefined);
}
