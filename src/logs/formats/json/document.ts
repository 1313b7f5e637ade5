import { type JsonObject, objectsIn } from '../../../common/json.ts';
import { locateElements } from '../../../input/json/locate.ts';
import type { LogEvent } from '../../event.ts';
import type { FormatContext } from '../format.ts';
import { stripEscapes } from '../text/escapes.ts';
import { listsInArray, listsInDocument, listsInObject, type RecordList } from './lists.ts';
import type { Members } from './members.ts';
import { listsOfOtlp } from './otlp.ts';

/** A record of a JSON document, not yet read. */
export interface DocumentEntry {
  /** Its offset in the document, and its text there. */
  start: number;
  text: string;
  read(): LogEvent;
}

/** The records that an object lists, in the order of its text. Undefined if it is not an export. */
export function entriesOfObject(
  object: JsonObject,
  members: Members,
  text: string,
  context: FormatContext,
): DocumentEntry[] | undefined {
  // An indented object is a part of the document.
  const fillsFile = (context.json === 'document' || context.isDocument === true) && text.startsWith('{');
  const lists =
    (members.time === undefined ? listsOfOtlp(object, context) : undefined) ??
    listsInObject(object, members, context) ??
    (fillsFile ? listsInDocument(object, members, context) : undefined);
  return lists && locate(lists, object, text);
}

/** The records of an array, whose elements may be exports themselves. */
export function entriesOfArray(
  array: readonly unknown[],
  text: string,
  context: FormatContext,
): DocumentEntry[] {
  const batches = objectsIn(array).flatMap((request) => listsOfOtlp(request, context) ?? []);
  return locate(batches.length > 0 ? batches : listsInArray(array, context), array, text);
}

function locate(lists: readonly RecordList[], root: unknown, document: string): DocumentEntry[] {
  const ranges = locateElements(document, root, new Set(lists.map(({ elements }) => elements)));
  const entries = lists.flatMap(({ elements, read }) => {
    const own = ranges.get(elements) ?? [];
    return elements.map((element, i) => {
      const { start, end } = own[i] ?? { start: 0, end: 0 };
      // The concatenation makes a copy. A slice would keep the whole document in memory.
      const text = ` ${document.slice(start, end)}`.trim();
      return { start, text, read: () => read(element, text) };
    });
  });
  return entries.sort((a, b) => a.start - b.start);
}

/** The journal exports a message with control characters, such as colors, as an array of bytes. Decodes it in place. */
export function decodeJournalMessage(object: JsonObject): boolean {
  const bytes = object.MESSAGE;
  if (!Array.isArray(bytes) || !bytes.every(Number.isInteger)) return false;
  object.MESSAGE = stripEscapes(Buffer.from(bytes).toString('utf8'));
  return true;
}
