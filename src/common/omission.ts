import type { MarkdownStyle } from './safety/markup.ts';

/** What was left out of an answer and how to see it. */
export interface Omission {
  what: string;
  count?: number;
  see?: { tool: string; arguments: Record<string, unknown> };
}

/** What an answer left out, as Markdown, with one line for each call that shows more. */
export function renderOmissions(omissions: readonly Omission[], style: MarkdownStyle): string {
  const byCall = new Map<string, string[]>();
  for (const { what, count, see } of omissions) {
    const call = see === undefined ? '' : `; see ${style.code(style.call(see))}`;
    const items = count === undefined ? what : `${what}: ${count}`;
    byCall.set(call, [...(byCall.get(call) ?? []), items]);
  }
  const lines = [...byCall].map(([call, items]) => `- ${items.join(', ')}${call}`);
  return `Left out:\n${lines.join('\n')}`;
}
