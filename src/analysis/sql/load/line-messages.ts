/**
 * A fast path for the column `message`: cuts the message out of a log line without parsing the line. A *form* is the
 * records that differ only in their *slots*, or variable parts, so all its rows have the message between the same
 * slots. One parsed row shows which slots those are.
 */

import { ownLine } from '#formats/logs/fields/record-values';
import type { LineScanner } from '#telemetry/table/scan/line-scanner';
import type { TableAccess } from '#telemetry/table/table-access';

/** A part of a line. It lies between two slots, or the ends of the line, apart from some fixed text on each side. */
interface Place {
  slotBefore: number;
  slotAfter: number;
  prefix: string;
  suffix: string;
}

interface Layout {
  /** A hash of the fixed text of the line that the layout was taken from. */
  hash: number;
  /** The line without its envelope. */
  own: Place;
  message: Place;
}

export class LineMessages {
  readonly #access: TableAccess;
  /** By form; false if its rows must be parsed. */
  readonly #layouts: (Layout | false | undefined)[];

  constructor(access: TableAccess) {
    this.#access = access;
    this.#layouts = new Array(access.loaded.table.forms.length);
  }

  /**
   * The message of a row. Undefined if the row must be parsed, or if its parsed record is already kept.
   * @param isPlain whether the parts of a line can be stored as they are written
   */
  of(row: number, isPlain: (line: string) => boolean): string | undefined {
    const { loaded, reader } = this.#access;
    const { table, scanner } = loaded;
    const { id, isScanned } = table.formOf(row);
    if (!isScanned || table.kept.eventOf(row) !== undefined) return undefined;
    const layout = this.#layouts[id];
    if (layout === undefined) this.#layouts[id] = this.#findLayout(row) ?? false;
    if (!layout || !this.#access.findsSlots(row, reader.firstLine(row))) return undefined;
    const own = scanner.hash.low === layout.hash ? textAt(scanner, layout.own) : undefined;
    return own !== undefined && isPlain(own) ? textAt(scanner, layout.message) : undefined;
  }

  #findLayout(row: number): Layout | undefined {
    const { loaded, reader } = this.#access;
    const event = reader.event(row);
    if (event.rest !== undefined || !ownLine(event).includes(event.message)) return undefined;
    if (!this.#access.findsSlots(row, reader.firstLine(row))) return undefined;
    const [own, message] = [ownLine(event), event.message].map((text) => placeOf(loaded.scanner, text));
    return own && message && { hash: loaded.scanner.hash.low, own, message };
  }
}

/**
 * Where a text is in the scanned line. Undefined unless it occurs exactly once and no slot crosses either of its ends.
 */
function placeOf({ bytes, slots, starts, ends, members }: LineScanner, text: string): Place | undefined {
  const start = bytes.indexOf(text);
  const end = start + Buffer.byteLength(text);
  if (start < 0 || start !== bytes.lastIndexOf(text)) return undefined;
  let [slotBefore, slotAfter] = [-1, slots];
  for (let slot = 0; slot < slots && slotAfter === slots; slot++) {
    const [from = 0, to = 0] = [starts[slot], ends[slot]];
    // The value of a member may be any text, which a parser would trim or take apart.
    const room = members[slot] === undefined ? 0 : 1;
    if (to + room <= start) slotBefore = slot;
    else if (from - room >= end) slotAfter = slot;
    else if (from - room < start || to + room > end) return undefined;
  }
  return {
    slotBefore,
    slotAfter,
    prefix: bytes.toString('utf8', ends[slotBefore] ?? 0, start),
    suffix: bytes.toString('utf8', end, slotAfter < slots ? starts[slotAfter] : undefined),
  };
}

function textAt({ bytes, slots, starts, ends }: LineScanner, place: Place): string | undefined {
  const { slotBefore, slotAfter, prefix, suffix } = place;
  const text = bytes.toString(
    'utf8',
    ends[slotBefore] ?? 0,
    slotAfter < slots ? starts[slotAfter] : undefined,
  );
  const isFramed = text.startsWith(prefix) && text.endsWith(suffix);
  return isFramed ? text.slice(prefix.length, text.length - suffix.length) : undefined;
}
