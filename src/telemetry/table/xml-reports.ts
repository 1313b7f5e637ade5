/** Test reports in XML. They are documents, of which only the embedded text is a log. */

import { memoize, memoizeWeakly } from '#common/collections';
import type { LogEvent } from '#formats/logs/event';
import { RecordReader } from './record-reader.ts';
import type { Table, TableFile } from './table.ts';

const HEAD_BYTES = 16_384;
const ROOT = /<(?:testsuites?|robot|test-run|test-results|TestRun)[\s>]/;
/** The elements with what a test printed or threw. */
const EMBEDDING = /<(?:msg|system-out|system-err|failure|error|output|StdOut|StdErr)[\s>]/;
/** Java's `<init>` stands unescaped in character data. */
const MARKUP = /<!\[CDATA\[|\]\]>|<(?!(?:cl)?init>)[?/]?[a-zA-Z][^<>]{0,2000}>/g;
/** What Robot Framework writes about a step, between the messages. */
const DESCRIPTION = /^<(?:doc|arg|var|stat|tag)[\s>]/;
const ENTITIES: Record<string, string> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

const checkOf = memoizeWeakly((table: Table) =>
  memoize((file: TableFile): boolean => {
    if (file.log.state || file.firstRow === file.endRow) return false;
    const head = new RecordReader(table).bytesAt(file, 0, HEAD_BYTES).toString();
    return head.trimStart().startsWith('<') && ROOT.test(head);
  }),
);

export function isXmlReport(table: Table, file: TableFile): boolean {
  return checkOf(table)(file);
}

/** Whether a record of a report has nothing that a test printed or threw. */
export function isMarkup({ raw, rest = [] }: Pick<LogEvent, 'raw' | 'rest'>): boolean {
  const text = [raw, ...rest].join('\n');
  return raw.trimStart().startsWith('<') && !(EMBEDDING.test(text) && textOf(text) !== '');
}

/** A record of a report as it is quoted. Its lines keep their positions. */
export function withoutMarkup(event: LogEvent): LogEvent {
  if (isMarkup(event)) return event;
  const rest = event.rest && { rest: event.rest.map((line) => (DESCRIPTION.test(line) ? '' : textOf(line))) };
  return { ...event, ...rest, own: undefined, raw: textOf(event.raw), message: textOf(event.message) };
}

function textOf(xml: string): string {
  return xml
    .replace(MARKUP, '')
    .replace(/&(lt|gt|amp|quot|apos);/g, (entity, name: string) => ENTITIES[name] ?? entity)
    .trimEnd();
}
