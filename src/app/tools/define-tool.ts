/**
 * The types with which a *tool* is declared: an operation with schemas for its arguments and its answer, which the
 * MCP server, the command line and the library all offer.
 */

import type { z } from 'zod';
import type { AnalysisContext } from '#analysis/diagnosis/memory/kept-analysis';
import type { MarkdownStyle } from '#common/safety/markup';
import type { NamedSystem } from '#experiments/tool/named-systems';
import type { SourceConfig } from '#sources/source';

/** What a tool may use: the run's limits, and the analyses that later calls refer to. */
export interface ToolContext extends AnalysisContext {
  /** Whether a model reads the answer, as over MCP. Some tools then default to a shorter form. */
  isForModel?: boolean;
  /**
   * The one-line summaries of failure patterns that this MCP connection has already received, so that they are not
   * sent again.
   */
  listedSigns?: Set<string>;
  /** The sources that the user configured. */
  sources?: readonly SourceConfig[];
  /** The systems on which the user allows experiments. */
  systems?: readonly NamedSystem[];
  /** Takes the answer to give if the call is stopped for running far past its deadline. Absent if nothing stops it. */
  offer?: (result: ToolResult) => void;
}

/** What a handler returns. `data` may hold raw log text, which `callTool` sanitizes. */
export interface ToolResult<Data extends object = object> {
  data: Data;
  /**
   * Renders the answer's text, for a tool that does not leave that to `renderAnswer`. The text must already be
   * sanitized.
   */
  page?: (style: MarkdownStyle) => string;
  /** The absolute path of a report or page that the call wrote. The server links to it. */
  written?: string | undefined;
}

/** The MCP behavior hints; all four are required. */
interface ToolAnnotations {
  readOnlyHint: boolean;
  destructiveHint: boolean;
  idempotentHint: boolean;
  openWorldHint: boolean;
}

/** A tool, independent of the MCP SDK. */
export interface ToolSpec<Input extends z.ZodObject = z.ZodObject, Output extends z.ZodObject = z.ZodObject> {
  name: string;
  title: string;
  /** At most 1 KB, in the words that a user would search for. */
  description: string;
  /** A strict object: an unknown key is an error. */
  input: Input;
  /** The answer after `dropEmpty`. The compiler checks the handler's data against it. */
  output: Output;
  annotations: ToolAnnotations;
  /** Throws `UserError` for problems that the caller can fix. */
  handler(args: z.output<Input>, context: ToolContext): Promise<ToolResult<NoInfer<z.input<Output>>>>;
}

/** Identity function that infers a tool's input and output types. */
export function defineTool<Input extends z.ZodObject, Output extends z.ZodObject>(
  spec: ToolSpec<Input, Output>,
): ToolSpec<Input, Output> {
  return spec;
}

/** Infers the type of an answer, so that it is checked against the tool's output. */
export function toolResult<Data extends object>(data: Data, written?: string): ToolResult<Data> {
  return { data, written };
}
