/**
 * Renders a document as one self-contained HTML file. Its text needs no script; charts and dialogs do. A document is
 * the format-neutral content of a report; see `document.ts`.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { packageFile } from '#common/package-files';
import { escapeMarkup } from '#common/safety/markup';
import {
  type Block,
  type Chart,
  type Detail,
  type Inline,
  inlinesOf,
  isEmpty,
  type PageDocument,
  type Text,
} from './document.ts';

/** The bundles of `src/reports/browser`. */
const ASSETS = packageFile('dist/browser/');

/** @param script the name of the entry point in `src/reports/browser/pages` that draws the document's charts */
export function renderHtmlPage({ title, blocks, details = [] }: PageDocument, script: string): string {
  const [code = '', style = ''] = [`${script}.js`, 'page.css'].map((name) =>
    readFileSync(new URL(name, ASSETS), 'utf8'),
  );
  const hash = createHash('sha256').update(code).digest('base64');
  // The chart library writes its own styles. They cannot load anything, since no source is allowed.
  const policy = `default-src 'none'; script-src 'sha256-${hash}'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'`;
  return [
    '<!doctype html>',
    `<html lang="en"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width,initial-scale=1">',
    `<title>${escapeMarkup(title)}</title><style>${style}</style></head><body>`,
    `<main><h1>${escapeMarkup(title)}</h1>`,
    '<noscript><p>The charts need JavaScript. The text is complete without them.</p></noscript>',
    renderBlocks(blocks),
    '</main>',
    ...details.map(renderDetail),
    `<script>${code}</script></body></html>`,
    '',
  ].join('\n');
}

function renderDetail({ id, title, blocks }: Detail): string {
  return `<section class="detail" id="${escapeMarkup(id)}"><h2>${renderText(title)}</h2>${renderBlocks(blocks)}</section>`;
}

function renderBlocks(blocks: readonly Block[]): string {
  return blocks
    .filter((block) => !isEmpty(block))
    .map(renderBlock)
    .join('\n');
}

function renderBlock(block: Block): string {
  const each = (tag: string, items: readonly Text[]): string =>
    items.map((item) => `<${tag}>${renderText(item)}</${tag}>`).join('');
  if ('heading' in block) return each(`h${block.level}`, [block.heading]);
  if ('paragraph' in block)
    return `<p${block.lead ? ` class="lead ${block.lead}"` : ''}>${renderText(block.paragraph)}</p>`;
  if ('list' in block) return `<ul${block.isTasks ? ' class="tasks"' : ''}>${each('li', block.list)}</ul>`;
  if ('lines' in block) {
    const lines = block.lines.map(
      ({ source, text, isFocus }) =>
        `<li${isFocus ? ' class="focus"' : ''}>${each('div', [source, text])}</li>`,
    );
    return `<ol class="lines">${lines.join('\n')}</ol>`;
  }
  if ('command' in block)
    return `${each('p', [block.why])}<pre><code>${escapeMarkup(block.command)}</code></pre>`;
  if ('folded' in block)
    return `<details>${each('summary', [block.summary])}${renderBlocks(block.folded)}</details>`;
  if ('chart' in block) return renderChart(block, 'div');
  const rows = block.table.map((cells) => `<tr>${each('td', cells)}</tr>`);
  return `<div class="table"><table><thead><tr>${each('th', block.head)}</tr></thead><tbody>${rows.join('\n')}</tbody></table></div>`;
}

function renderText(text: Text): string {
  return inlinesOf(text).map(renderInline).join('');
}

function renderInline(inline: Inline): string {
  if (typeof inline === 'string') return escapeMarkup(inline);
  if ('strong' in inline) return `<strong>${escapeMarkup(inline.strong)}</strong>`;
  if ('faint' in inline) return `<span class="faint">${escapeMarkup(inline.faint)}</span>`;
  if ('badge' in inline) return `<span class="badge ${inline.tone}">${escapeMarkup(inline.badge)}</span>`;
  if ('link' in inline) return `<a href="#${escapeMarkup(inline.opens)}">${escapeMarkup(inline.link)}</a>`;
  if ('chart' in inline) return renderChart(inline, 'span');
  return `<code>${highlight(inline.code, inline.marks ?? [])}</code>`;
}

function highlight(text: string, marks: readonly string[]): string {
  const ranges = marks
    .map((mark) => ({ start: text.indexOf(mark), length: mark.length }))
    .filter(({ start, length }) => start >= 0 && length > 0)
    .sort((a, b) => a.start - b.start);
  let html = '';
  let done = 0;
  for (const { start, length } of ranges) {
    if (start < done) continue;
    html += `${escapeMarkup(text.slice(done, start))}<mark>${escapeMarkup(text.slice(start, start + length))}</mark>`;
    done = start + length;
  }
  return html + escapeMarkup(text.slice(done));
}

function renderChart({ chart, label, data }: Chart, tag: 'div' | 'span'): string {
  // Without "<", the data cannot end its element.
  const json = JSON.stringify(data).replaceAll('<', '\\u003c');
  return `<${tag} class="chart" data-chart="${escapeMarkup(chart)}" role="group" aria-label="${escapeMarkup(label)}"><script type="application/json">${json}</script></${tag}>`;
}
