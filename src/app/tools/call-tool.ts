/**
 * The path that every tool call takes, from the server, the command line or the library. It *sanitizes* each answer
 * and error, which means masking secrets and removing control characters, since they quote untrusted logs.
 */

import type { z } from 'zod';
import { errorMessage } from '#common/errors';
import { inProject } from '#common/project-folders';
import { renderAnswer } from '#common/render-answer';
import { type FolderStatus, HOW_TO_ALLOW } from '#common/safety/allowed-paths';
import { cleanText } from '#common/safety/clean-text';
import { type MarkdownStyle, PLAIN_STYLE } from '#common/safety/markup';
import { dropEmpty, mapStrings, sanitize, sanitizeLine } from '#common/safety/safe-output';
import { truncateText } from '#common/shorten';
import { UserError } from '#common/user-error';
import type { ToolContext, ToolResult, ToolSpec } from './define-tool.ts';
import { parseInput } from './parse-input.ts';

/** Maximum size of an error message as JSON. With its envelope it stays under 2 KB. */
const MAX_ERROR_BYTES = 1900;

/** The fields of an answer that may tell the caller to change a parameter or to call another tool. */
const ADVICE_FIELD = /^(?:notice|warnings|hint|omissions\.what)$/;

/** A sanitized answer: `data` becomes structuredContent, and `text` is its Markdown form. */
interface ToolAnswer<Data = object> {
  data: Data;
  text: string;
  /** The file that the call wrote. */
  written?: string;
}

/** An answer or an error message for the caller. `unexpected` is set if the error is a bug in this program. */
export type ToolOutcome<Data = object> =
  { ok: true; answer: ToolAnswer<Data> } | { ok: false; message: string; unexpected?: unknown };

/** Runs one tool: checks the arguments, calls the handler, sanitizes the answer and renders it. Never throws. */
export async function callTool<Output extends z.ZodObject>(
  tool: ToolSpec<z.ZodObject, Output>,
  args: unknown,
  context: ToolContext,
  style: MarkdownStyle = PLAIN_STYLE,
): Promise<ToolOutcome<z.input<Output>>> {
  try {
    const result = await inProject(context, () => tool.handler(parseInput(tool, args), context));
    // `ToolSpec` ties the handler's data to `Output`; it is only masked, and loses only empty values.
    return { ok: true, answer: answerOf(result, style) as ToolAnswer<z.input<Output>> };
  } catch (error) {
    if (error instanceof UserError) return { ok: false, message: safeMessage(style.advice(error.message)) };
    const words = errorMessage(error);
    return {
      ok: false,
      message: safeMessage(
        `${style.advice(`${tool.name}: internal error`)} (a bug in dsdebug, not in the arguments): ${words}`,
      ),
      unexpected: error,
    };
  }
}

/** Sanitizes and renders what a handler has found. */
export function answerOf(result: ToolResult, style: MarkdownStyle = PLAIN_STYLE): ToolAnswer {
  const data = dropEmpty(sanitize(result.data));
  if (typeof data !== 'object' || data === null) throw new Error('the answer is empty');
  const styled = mapStrings(data, (text, field) => (ADVICE_FIELD.test(field) ? style.advice(text) : text));
  // Adjacent fields could spell a tag, so the text is cleaned. Masking it again could remove a shell quote.
  const text = cleanText(result.page?.(style) ?? renderAnswer(styled, style));
  return { data, text, ...(result.written !== undefined && { written: result.written }) };
}

function safeMessage(message: string): string {
  let safe = truncateText(sanitizeLine(message), MAX_ERROR_BYTES);
  while (Buffer.byteLength(JSON.stringify(safe)) > MAX_ERROR_BYTES)
    safe = truncateText(safe, Math.floor(safe.length * 0.9));
  return safe;
}

/** Parameters that name files: `path`, `paths`, `report_path`, `baseline_paths`. */
const PATH_PARAMETER = /(?:^|_)paths?$/;
/** Leaves room for the advice within the size limit of an error. */
const MAX_PROBLEM_CHARS = 800;

/**
 * Wraps a tool so that its errors explain misconfigured folders, since few users see a server's stderr. The wrapper
 * only words errors, while `mayRead` enforces the limits. Calls without a path are unaffected.
 */
export function withFolderErrors(tool: ToolSpec, { baseFolder, problems }: FolderStatus): ToolSpec {
  if (problems.length === 0) return tool;
  const why = truncateText(problems.join(' '), MAX_PROBLEM_CHARS);
  return {
    ...tool,
    async handler(args, context) {
      if (!namesPath(args)) return tool.handler(args, context);
      if (baseFolder === undefined)
        throw new UserError(
          `This server has no folder that it may read or write. ${why} ${HOW_TO_ALLOW} Calls without a path still work: pasted "text", match_failure_pattern and the memory tools.`,
        );
      try {
        return await tool.handler(args, context);
      } catch (error) {
        if (!(error instanceof UserError)) throw error;
        throw new UserError(
          `${error.message.replace(/\.$/, '')}. Check the server's allowed folders: ${why}`,
        );
      }
    },
  };
}

function namesPath(args: Readonly<Record<string, unknown>>): boolean {
  return Object.entries(args).some(
    ([name, value]) =>
      PATH_PARAMETER.test(name) && (typeof value === 'string' || Array.isArray(value)) && value.length > 0,
  );
}
