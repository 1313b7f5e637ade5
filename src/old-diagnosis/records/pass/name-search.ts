import type { LogEvent } from '../../../logs/event.ts';
import {
  type HintKind,
  type HintsFound,
  type IdentityHints,
  readIdentityHints,
} from '../../../system/identity-hints.ts';
import { exceptionLine } from '../../read/stack-traces.ts';
import { MAX_SIGNAL_TEXT } from '../stores/excerpt-log.ts';
import { isSystemProgram } from './programs.ts';

/** The most records searched in one stream. */
const MAX_PER_STREAM = 1_500;
/** The most records searched per shape and stream. One without a new name counts as `NO_NEW_NAME_COST`. */
const MAX_PER_SHAPE = 20;
const NO_NEW_NAME_COST = 7;
/** After this many searched records in all streams, the search is rationed; see `NameSearch`. */
const ALLOWANCE = 5_000;
/** The records of a shape that are searched before it can be rationed. */
const TRIAL_RECORDS = 2;
/** The streams share this many records that only mention others, but each gets at least `MIN_MENTIONS`. */
const SHARED_MENTIONS = 1_000;
const MIN_MENTIONS = 4;
const BANNER_LINES = 20;

/** The state of the search for one shape. */
export interface ShapeNames {
  /** The number of records searched, in all streams. */
  searched: number;
  /** The most useful kind of hint in them. */
  kind: HintKind;
  /** How much of `MAX_PER_SHAPE` each stream has used. */
  used: Map<StreamNames, number> | undefined;
}

/** The state of the search for one stream. */
export interface StreamNames {
  searched: number;
  /** The records searched past the allowance whose shapes only mention other nodes. */
  mentions: number;
}

export function newShapeNames(): ShapeNames {
  return { searched: 0, kind: 'none', used: undefined };
}

export function newStreamNames(): StreamNames {
  return { searched: 0, mentions: 0 };
}

/**
 * Decides which records are searched for node names, which takes dozens of regular expressions per line. Use one for
 * all streams that share their shapes.
 *
 * Within the allowance, the first records of every shape are searched in every stream. Past it, that holds only for
 * shapes in which a node describes itself, so that the last of many nodes is identified as well as the first. Shapes
 * that only mention others are searched in a few records per stream, and those without hints not at all.
 */
export class NameSearch {
  readonly #allowance: number;
  #searched = 0;
  #streams = 0;

  constructor(allowance = ALLOWANCE) {
    this.#allowance = allowance;
  }

  /** Whether to `read` the next record of a shape and stream. It does not need the record. */
  wants(shape: ShapeNames, stream: StreamNames): boolean {
    if (stream.searched >= MAX_PER_STREAM) return false;
    if (this.#isRationed(shape) && (shape.kind === 'none' || !this.#hasMentionsLeft(stream))) return false;
    return (shape.used?.get(stream) ?? 0) < MAX_PER_SHAPE;
  }

  /** Searches a record and adds what it finds to the hints of its stream. */
  read(shape: ShapeNames, stream: StreamNames, event: LogEvent, hints: IdentityHints): void {
    if (this.#isRationed(shape)) stream.mentions++;
    const { kind, isNew } = readRecord(hints, event);
    if (stream.searched++ === 0) this.#streams++;
    this.#searched++;
    shape.searched++;
    shape.kind = moreUseful(shape.kind, kind);
    shape.used ??= new Map();
    shape.used.set(stream, (shape.used.get(stream) ?? 0) + (isNew ? 1 : NO_NEW_NAME_COST));
  }

  #isRationed({ searched, kind }: ShapeNames): boolean {
    return this.#searched >= this.#allowance && searched >= TRIAL_RECORDS && kind !== 'own';
  }

  #hasMentionsLeft({ mentions }: StreamNames): boolean {
    return mentions < MIN_MENTIONS || mentions * this.#streams < SHARED_MENTIONS;
  }
}

function moreUseful(a: HintKind, b: HintKind): HintKind {
  return a === 'own' || b === 'none' ? a : b;
}

/**
 * Adds the identity hints of a record. Continuation lines are searched in informational records, which may be banners
 * with addresses. In a stack trace only the error line is. `isNew` refers to the first line.
 */
function readRecord(hints: IdentityHints, event: LogEvent): HintsFound {
  const { raw, rest } = event.own ?? event;
  const { level, timeMs } = event;
  // The port of an exporter or of sshd does not make the host a server.
  const into = isSystemProgram(event.program) ? { ...hints, ports: new Set<number>() } : hints;
  const found = readIdentityHints(into, raw.slice(0, MAX_SIGNAL_TEXT), timeMs);
  if (rest === undefined) return found;
  const continuation =
    level === undefined || level === 'info' ? rest.slice(0, BANNER_LINES) : [exceptionLine({ rest })];
  for (const line of continuation)
    if (line !== undefined && line.length <= MAX_SIGNAL_TEXT)
      found.kind = moreUseful(found.kind, readIdentityHints(hints, line, timeMs).kind);
  return found;
}
