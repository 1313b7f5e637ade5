import type { CommandInput, CommandSpec } from '#app/commands/define-command';
import { runProgram } from '#app/commands/program';

/** Runs a command with the words that follow its name. Rejects if they cannot be parsed. */
export async function runWords(command: Parameters<typeof runProgram>[0][number], words: readonly string[]) {
  let printed = '';
  const print = (text: string): void => {
    printed += text;
  };
  const terminal = { out: print, err: print, color: false, progress: false };
  return { status: await runProgram([command], [command.name, ...words], terminal), printed };
}

/** What a command would receive, without running it. */
export async function parseWords(command: CommandSpec, words: readonly string[]): Promise<CommandInput> {
  const inputs: CommandInput[] = [];
  await runWords({ ...command, run: async (input) => inputs.push(input) }, words);
  if (inputs[0] === undefined) throw new Error('the command was not called');
  return inputs[0];
}
