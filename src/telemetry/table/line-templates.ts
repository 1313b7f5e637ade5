/**
 * Gives every physical line of a table's files a template. A template is a message with `<*>` for its variable words. A
 * record is one log entry, which may have further lines such as a stack trace.
 */

import { sumBy } from '#common/counting';
import { lineNumberAt } from '#formats/logs/event';
import { TemplateMiner } from '#formats/logs/templates/template-miner';
import { templatesOf } from './kinds.ts';
import type { LoadedTable } from './load-table.ts';
import { RecordReader } from './record-reader.ts';

const NONE = -1;
/** In place of a template's index: the line starts a record that is counted in another file. */
export const COPY = -2;

/**
 * For the lines of all files in order, an index into `texts`. The further lines of a record are mined as messages of their
 * own. If several records share a line, the first counts, and a line outside any record has the template of the one before.
 */
export function lineTemplates(loaded: LoadedTable): { ids: Int32Array; texts: string[] } {
  const { table } = loaded;
  const known = new Map<string, number>();
  const idOf = (text: string): number => known.get(text) ?? known.set(text, known.size).size - 1;
  const templates = templatesOf(loaded);
  const ids = new Int32Array(sumBy(table.files, ({ report }) => report?.lines ?? 0)).fill(NONE);
  const reader = new RecordReader(table);
  const miner = new TemplateMiner();
  const further: [at: number, minedId: number][] = [];
  let before = 0;
  for (const { firstRow, endRow, report, copies = [] } of table.files) {
    const lines = report?.lines ?? 0;
    for (let row = firstRow; row < endRow; row++) {
      const { id, isScanned } = table.formOf(row);
      const line = table.line[row] ?? 0;
      if (line > lines || ids[before + line - 1] !== NONE) continue;
      ids[before + line - 1] = idOf(templates[id] ?? '');
      const event = isScanned ? undefined : reader.event(row);
      for (const [i, text] of event?.rest?.entries() ?? [])
        further.push([before + lineNumberAt(event ?? { line }, i + 1) - 1, miner.add(text.trim()).id]);
    }
    for (const line of copies)
      if (line <= lines && ids[before + line - 1] === NONE) ids[before + line - 1] = COPY;
    before += lines;
  }
  const mined = new Map(miner.templates().map(({ id, text }) => [id, text]));
  for (const [at, minedId] of further) ids[at] = idOf(mined.get(miner.resolve(minedId)) ?? '');
  for (let at = 0; at < ids.length; at++) if (ids[at] === NONE) ids[at] = ids[at - 1] ?? idOf('');
  return { ids, texts: [...known.keys()] };
}
