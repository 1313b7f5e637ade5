/**
 * The view model of everything that is written for people. `html.ts` and `markdown.ts` render the same document, so
 * the two cannot disagree. Every string is plain text that has been sanitized; the renderers escape it.
 */

export type Tone = 'critical' | 'high' | 'medium' | 'low' | 'info';

export type Inline =
  | string
  | { strong: string }
  | { faint: string }
  | { badge: string; tone: Tone }
  /** Text from the input. In HTML, the first occurrence of each of `marks` is highlighted. */
  | { code: string; marks?: readonly string[] }
  /** In HTML, a link that opens the detail with this id. */
  | { link: string; opens: string }
  | Chart;

export type Text = Inline | readonly Inline[];

/** Drawn in the browser by the page's script, which has a function of this name. Markdown leaves it out. */
export interface Chart {
  chart: string;
  /** What it shows, for a reader who cannot see it. */
  label: string;
  /** Plain JSON. */
  data: unknown;
}

/** A line of a log, with what stands before it. */
export interface Line {
  source: Text;
  text: Text;
  isFocus?: boolean;
}

export type Block =
  | { heading: Text; level: 2 | 3 }
  | { paragraph: Text; lead?: Tone }
  | { list: readonly Text[]; isTasks?: boolean }
  /** `chartColumn` is a column that holds only charts, so Markdown leaves it out. */
  | { table: readonly (readonly Text[])[]; head: readonly string[]; chartColumn?: number }
  | { lines: readonly Line[] }
  | { command: string; why: Text }
  /** Closed at first in HTML, and open in print. */
  | { folded: readonly Block[]; summary: string }
  | Chart;

/** Opens in a dialog. Markdown leaves it out, so it must only expand on what the document says. */
export interface Detail {
  /** Letters, digits and hyphens. */
  id: string;
  title: Text;
  blocks: readonly Block[];
}

export interface PageDocument {
  title: string;
  blocks: readonly Block[];
  details?: readonly Detail[];
}

export function inlinesOf(text: Text): readonly Inline[] {
  return [text].flat();
}

/** A heading and its blocks, or nothing if all of them are empty. */
export function section(heading: Text, level: 2 | 3, blocks: readonly Block[]): Block[] {
  const filled = blocks.filter((block) => !isEmpty(block));
  return filled.length > 0 ? [{ heading, level }, ...filled] : [];
}

/** Whether a block has no rows. The renderers leave it out. */
export function isEmpty(block: Block): boolean {
  if ('folded' in block) return block.folded.every(isEmpty);
  if ('list' in block) return block.list.length === 0;
  if ('lines' in block) return block.lines.length === 0;
  return 'table' in block && block.table.length === 0;
}
