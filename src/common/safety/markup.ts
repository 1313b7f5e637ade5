/** Escapes untrusted text for HTML and Markdown, and builds the parts of Markdown answers. */

/** Escapes text for HTML and SVG, in content and in attributes. */
export function escapeMarkup(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&#39;');
}

/**
 * What starts inline Markdown (CommonMark, GitHub's extensions, math), an entity, a bare link or the closing `#` of a
 * heading. An underscore inside a word starts nothing.
 */
const INLINE = /[\\`*[\]<|~$]|(?<![a-z\d])_|_(?![a-z\d])|&(?=[#a-z])|:(?=\/\/)|(?<=www)\.|(?<!\S)#/gi;

/** What makes a line a heading, list item, quote, fence, rule or table delimiter. Group 1 precedes the marker. */
const BLOCK_START = /^(\s*(?:\d{1,9}(?=[.)](?:\s|$))|(?=[-+*=>#:|`~_<])))/;

/** Escapes one line of text so that Markdown shows it literally anywhere outside a code span. */
export function escapeMarkdown(text: string): string {
  return escapeLineStart(text.replace(INLINE, '\\$&'));
}

/** Escapes only a marker at the start of a line, which keeps the line from posing as a heading or a list item. */
export function escapeLineStart(text: string): string {
  return text.replace(BLOCK_START, '$1\\');
}

/** One line of text as a Markdown code span that the text cannot close. */
export function codeSpan(text: string): string {
  if (text === '') return '';
  const fence = fenceFor(text, 1);
  const padding = text.startsWith('`') || text.endsWith('`') ? ' ' : '';
  return `${fence}${padding}${text}${padding}${fence}`;
}

/** Text as a fenced Markdown block that the text cannot close. */
export function codeBlock(text: string, language = ''): string {
  const fence = fenceFor(text, 3);
  return `${fence}${language}\n${text}\n${fence}`;
}

function fenceFor(text: string, minLength: number): string {
  let length = minLength;
  for (const [run] of text.matchAll(/`+/g)) length = Math.max(length, run.length + 1);
  return '`'.repeat(length);
}

/** A tool call that an answer suggests. */
export interface SuggestedCall {
  tool: string;
  arguments: Record<string, unknown>;
}

/** The parts of a Markdown answer that depend on who reads it. Renderers get a style; finished text is never rewritten. */
export interface MarkdownStyle {
  /** Formats a suggested call. */
  call(call: SuggestedCall): string;
  /** Formats an error or advice that may name parameters and tools. */
  advice(text: string): string;
  /** Formats a line of a plain-text page that opens it or one of its sections. */
  heading(text: string): string;
  /** Formats text that is always shown as code, such as `file:line`. */
  code(text: string): string;
  /** Formats text that a reader may copy: a log line or a call. */
  quote(text: string): string;
}

/** For a model or a terminal, which read the Markdown source: quoted text stays as it is. */
export const PLAIN_STYLE: MarkdownStyle = {
  call: (call) => `${call.tool} ${JSON.stringify(call.arguments)}`,
  advice: (text) => text,
  heading: (text) => text,
  code: codeSpan,
  quote: (text) => text,
};

/** A Markdown section with its lines. Empty if there are none. */
export function section(title: string, lines: readonly string[] = []): string {
  return lines.length === 0 ? '' : [`## ${title}`, ...lines].join('\n');
}

/** A Markdown section that is one list. Empty if it has no items. */
export function listSection(title: string, items: readonly string[] = []): string {
  const lines = items.map((item) => `- ${item}`);
  return section(title, lines);
}

/** Joins the parts of an answer that it has, with a blank line between them. */
export function joinParts(parts: readonly (string | false | null | undefined)[]): string {
  return parts.filter(Boolean).join('\n\n');
}
