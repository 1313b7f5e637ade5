import { createAnalysisStore } from '../analysis/analysis-store.ts';
import { sanitize } from '../safety/safe-output.ts';
import { callTool, type ToolAnswer } from '../tools/call-tool.ts';
import type { ToolSpec } from '../tools/define-tool.ts';
import { commandStyle } from './calls-as-commands.ts';
import { colourMarkdown } from './colour-markdown.ts';
import { inCommandLineTerms } from './command-line-names.ts';
import type { CommandInput, Terminal } from './define-command.ts';
import { startProgress } from './progress-bar.ts';

/**
 * Runs a tool for a person: no time budget, every file may be read that its user may read. Prints the Markdown, or
 * with `--json` the structuredContent. Returns the answer, or undefined after an error that was printed to stderr.
 */
export async function runTool(
  tool: ToolSpec,
  args: Record<string, unknown>,
  input: CommandInput,
  terminal: Terminal,
): Promise<ToolAnswer | undefined> {
  const progress = await startProgress(terminal);
  const context = { analyses: createAnalysisStore(), baseFolder: process.cwd(), onProgress: progress.update };
  const outcome = await callTool(tool, args, context, {
    ...commandStyle(sanitize(pathsOf(args))),
    advice: (text) => inCommandLineTerms(text, input),
  });
  progress.stop();
  if (!outcome.ok) {
    terminal.err(`dsdebug: ${outcome.message}\n`);
    return undefined;
  }
  const { data, text } = outcome.answer;
  if (input.flag('json')) terminal.out(`${JSON.stringify(data, null, terminal.colour ? 2 : 0)}\n`);
  else terminal.out(`${terminal.colour ? await colourMarkdown(text) : text}\n`);
  return outcome.answer;
}

function pathsOf({ paths }: Record<string, unknown>): string[] {
  return Array.isArray(paths) ? paths.map(String) : [];
}
