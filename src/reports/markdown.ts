/**
 * Renders a document as Markdown in which no input text can become markup. A document is the format-neutral content of
 * a report; see `document.ts`. Charts and details are left out.
 */

import { codeBlock, codeSpan, escapeMarkdown } from '#common/safety/markup';
import { type Block, type Inline, inlinesOf, isEmpty, type PageDocument, type Text } from './document.ts';

export function renderMarkdownPage({ title, blocks }: PageDocument): string {
  return `# ${escapeMarkdown(title)}\n\n${renderBlocks(blocks)}\n`;
}

function renderBlocks(blocks: readonly Block[]): string {
  return blocks
    .filter((block) => !isEmpty(block) && !isOnlyCharts(block))
    .map(renderBlock)
    .join('\n\n');
}

function isOnlyCharts(block: Block): boolean {
  return 'chart' in block || ('folded' in block && block.folded.every(isOnlyCharts));
}

function renderBlock(block: Block): string {
  if ('heading' in block) return `${'#'.repeat(block.level)} ${renderText(block.heading)}`;
  if ('paragraph' in block) return renderText(block.paragraph);
  if ('list' in block)
    return block.list.map((item) => `- ${block.isTasks ? '[ ] ' : ''}${renderText(item)}`).join('\n');
  if ('lines' in block)
    return block.lines.map(({ source, text }) => `- ${renderText(source)}: ${renderText(text)}`).join('\n');
  if ('command' in block) return `${renderText(block.why)}\n\n${codeBlock(block.command, 'sh')}`;
  if ('folded' in block) return `**${escapeMarkdown(block.summary)}**\n\n${renderBlocks(block.folded)}`;
  if ('chart' in block) return '';
  const row = (cells: readonly string[]): string =>
    `| ${cells.filter((_, column) => column !== block.chartColumn).join(' | ')} |`;
  return [
    row(block.head.map(escapeMarkdown)),
    row(block.head.map(() => '---')),
    ...block.table.map((cells) => row(cells.map((cell) => renderText(cell, true)))),
  ].join('\n');
}

function renderText(text: Text, isCell = false): string {
  // Neighboring strings are escaped together, since two harmless halves can form markup.
  const parts: Inline[] = [];
  for (const inline of inlinesOf(text)) {
    const plain = plainText(inline);
    const last = parts.at(-1);
    if (plain === undefined) parts.push(inline);
    else if (typeof last === 'string') parts[parts.length - 1] = last + plain;
    else parts.push(plain);
  }
  return parts.map((part, index) => renderInline(part, index === 0, isCell)).join('');
}

function plainText(inline: Inline): string | undefined {
  if (typeof inline === 'string') return inline;
  if ('faint' in inline) return inline.faint;
  if ('badge' in inline) return inline.badge;
  if ('link' in inline) return inline.link;
  return 'chart' in inline ? '' : undefined;
}

function renderInline(inline: Inline, isFirst: boolean, isCell: boolean): string {
  // A letter in front keeps text in the middle of a line from being escaped like the start of one.
  if (typeof inline === 'string')
    return isFirst && !isCell ? escapeMarkdown(inline.trimStart()) : escapeMarkdown(`é ${inline}`).slice(2);
  if ('strong' in inline) return `**${escapeMarkdown(inline.strong.trim())}**`;
  if (!('code' in inline)) return '';
  // In a table, even a code span ends at a bar. Viewers disagree on a backslash before one, so that is plain text.
  if (!isCell) return codeSpan(inline.code);
  return inline.code.includes('\\|')
    ? escapeMarkdown(inline.code)
    : codeSpan(inline.code).replaceAll('|', '\\|');
}
