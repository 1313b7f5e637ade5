import { codeSpan, escapeMarkdown, unescapeMarkdown } from './escape-markup.ts';
import { mapStrings } from './safe-output.ts';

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
  /** Formats text that is always shown as code, such as `file:line`. */
  code(text: string): string;
  /** Formats text that a reader may copy: a log line or a call. */
  quote(text: string): string;
}

/** For a model or a terminal, which read the Markdown source: quoted text stays as it is. */
export const PLAIN_STYLE: MarkdownStyle = {
  call: (call) => `${call.tool} ${JSON.stringify(call.arguments)}`,
  advice: (text) => text,
  code: codeSpan,
  quote: (text) => text,
};

/** Backslash escapes do not apply inside a code span, so they are taken out again. */
const escapedToCode = (text: string): string => codeSpan(unescapeMarkdown(text));

const ESCAPED_STYLE: MarkdownStyle = {
  call: (call) => escapeMarkdown(PLAIN_STYLE.call(call)),
  advice: PLAIN_STYLE.advice,
  code: escapedToCode,
  quote: escapedToCode,
};

/** The arguments of a call are escaped after they are formatted as JSON, which would double the backslashes. */
const CALL_ARGUMENT = /\.arguments\./;

/**
 * Renders a sanitized answer for a Markdown viewer. Every string is escaped before the renderer sees it, so no field can
 * become HTML, a link, an image or a table.
 */
export function renderEscaped<Answer>(
  answer: Answer,
  render: (answer: Answer, style: MarkdownStyle) => string,
): string {
  const escaped = mapStrings(answer, (text, field) =>
    CALL_ARGUMENT.test(field) ? text : escapeMarkdown(text),
  );
  return render(escaped, ESCAPED_STYLE);
}
