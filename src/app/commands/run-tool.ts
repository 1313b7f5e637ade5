/**
 * Runs a tool for a command, and adapts it to a terminal: a progress bar, colors, and shell commands in place of
 * suggested tool calls.
 */

import { styleText } from 'node:util';
import type { z } from 'zod';
import type { KeptAnalysis } from '#analysis/diagnosis/memory/kept-analysis';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import { flagsOf } from '#common/flags';
import { commandLine } from '#common/safety/command-line';
import { PLAIN_STYLE, type SuggestedCall } from '#common/safety/markup';
import { sanitize } from '#common/safety/safe-output';
import { callTool } from '../tools/call-tool.ts';
import type { ToolContext, ToolSpec } from '../tools/define-tool.ts';
import { recallNormals } from '../tools/recall.ts';
import type { CommandInput, Terminal } from './define-command.ts';
import { inCommandLineTerms } from './translate.ts';

/**
 * Runs a tool without a time budget or folder restrictions. Prints the Markdown,
 * or the structured answer with `--json`. Returns undefined after printing an error to stderr.
 */
export async function runTool<Input extends z.ZodObject, Output extends z.ZodObject>(
  tool: ToolSpec<Input, Output>,
  args: Record<string, unknown>,
  input: CommandInput,
  terminal: Terminal,
  extra: Partial<Pick<ToolContext, 'sources' | 'signal' | 'analyses'>> = {},
): Promise<z.input<Output> | undefined> {
  const readPaths = sanitize(pathArguments(args));
  // Loaded late, since a command's help needs only its own tool.
  const { TOOLS } = await import('../tools/index.ts');
  const progress = await startProgress(terminal);
  const context = {
    analyses: createAnalysisStore<KeptAnalysis>(),
    isLastCall: true,
    recallNormals,
    baseFolder: process.cwd(),
    onProgress: progress.update,
    ...extra,
  };
  const outcome = await callTool(tool, args, context, {
    ...PLAIN_STYLE,
    call: (call) => suggestedCommand(call, TOOLS, readPaths),
    advice: (text) => inCommandLineTerms(text, input),
    heading: (text) => (terminal.color ? `**${text}**` : text),
  });
  progress.stop();
  if (!outcome.ok) {
    terminal.err(`dsdebug: ${outcome.message}\n`);
    return undefined;
  }
  const { data, text } = outcome.answer;
  if (input.flag('json')) terminal.out(`${JSON.stringify(data, null, terminal.color ? 2 : 0)}\n`);
  else terminal.out(`${terminal.color ? colorMarkdown(text) : text}\n`);
  return data;
}

/** A call of one of the tools as a shell command. */
export function suggestedCommand(
  call: SuggestedCall,
  tools: readonly ToolSpec[],
  readPaths: readonly string[],
): string {
  const tool = tools.find(({ name }) => name === call.tool);
  return commandLine(call, tool ? flagsOf(tool.input) : {}, readPaths);
}

function pathArguments({ paths }: Record<string, unknown>): string[] {
  return Array.isArray(paths) ? paths.map(String) : [];
}

interface Progress {
  update: (doneBytes: number, totalBytes: number) => void;
  stop: () => void;
}

/** Smaller inputs are read too quickly to need a progress bar. */
const MIN_BYTES = 10_000_000;

/** Draws a progress bar if stderr is a terminal and the run lasts long enough. */
async function startProgress(terminal: Terminal): Promise<Progress> {
  if (!terminal.progress) return { update: () => {}, stop: () => {} };
  const { default: cliProgress } = await import('cli-progress');
  const bar = new cliProgress.SingleBar({
    stream: process.stderr,
    format: 'reading {bar} {percentage}% {value}/{total} MB',
    hideCursor: true,
    clearOnComplete: true,
  });
  // A run that ends within half a second shows no bar, which would only flicker.
  const drawAfterMs = performance.now() + 500;
  let drawn = false;
  return {
    update: (doneBytes, totalBytes) => {
      if (!drawn && (performance.now() < drawAfterMs || totalBytes < MIN_BYTES)) return;
      if (!drawn) bar.start(megabytes(totalBytes), 0);
      drawn = true;
      bar.setTotal(megabytes(totalBytes));
      bar.update(megabytes(doneBytes));
    },
    stop: () => {
      if (drawn) bar.stop();
    },
  };
}

function megabytes(bytes: number): number {
  return Math.round(bytes / 1_000_000);
}

/** The bold part that opens a line or a list item. Asterisks further on belong to quoted text or to a glob. */
const OPENING_BOLD = /^\*\*(.+)\*\*$|(?<=^(?:- |\d{1,9}\. )?)\*\*([^*]+)\*\*/;

/** Styles Markdown for a terminal: bold headings, colored severities, dim quotes. The caller checks NO_COLOR. */
export function colorMarkdown(text: string): string {
  const style = (format: Parameters<typeof styleText>[0], part: string): string =>
    styleText(format, part, { validateStream: false });
  let openFence: string | undefined;
  return text
    .split('\n')
    .map((line) => {
      if (openFence !== undefined) {
        if (line === openFence) openFence = undefined;
        return line;
      }
      openFence = /^(`{3,})\w*$/.exec(line)?.[1];
      if (line.startsWith('#')) return style(['bold', 'cyan'], line.replace(/^#+ /, ''));
      if (line.startsWith('- `')) return style('dim', line);
      return line
        .replace(OPENING_BOLD, (_, wholeLine: string | undefined, part: string | undefined) =>
          style('bold', wholeLine ?? part ?? ''),
        )
        .replace(/\b(critical|high)\b/, (word) => style('red', word))
        .replace(/\b(medium)\b/, (word) => style('yellow', word));
    })
    .join('\n');
}
