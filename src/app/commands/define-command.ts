/**
 * The types with which each command of the command line is declared. `program.ts` builds the parser and the help
 * from them.
 */

import type { Flag, OptionSpec } from '#common/safety/command-line';

/** The parsed arguments of a command. Options are named without their leading dashes. */
export interface CommandInput {
  /** The value of a string option; the last one if it was repeated. */
  text(name: string): string | undefined;
  /** All values of an option, unchanged. */
  all(name: string): string[];
  flag(name: string): boolean;
  positionals: readonly string[];
  /** Every value that the user typed, and each item of those that are comma-separated. */
  given: readonly string[];
  command: CommandSpec;
}

/** A command's output streams and their capabilities. */
export interface Terminal {
  out(text: string): void;
  err(text: string): void;
  /** Whether stdout is a terminal with color enabled. */
  color: boolean;
  /** Whether stderr is a terminal, where progress may be drawn. */
  progress: boolean;
}

export interface CommandSpec {
  name: string;
  summary: string;
  /** What follows the name on the usage line. */
  usage: string;
  /** In commander's notation: `<FILE>` is required, `[FILE...]` is any number. Default: none. */
  operands?: string;
  /** An option that also takes the operands after its value, as a shell expands `--baseline passed/*`. */
  variadic?: string;
  options: Readonly<Record<string, OptionSpec | Flag>>;
  /** The placeholders of the tool parameters that are given without an option: `{ path: 'FILE' }`. */
  operandNames?: Readonly<Record<string, string>>;
  /** Returns the exit status: 0 done, 1 findings at or above `--fail-on`, 2 unusable arguments or input. */
  run(input: CommandInput, terminal: Terminal): Promise<number>;
}

/** A command that only has subcommands. */
export interface CommandGroup extends Pick<CommandSpec, 'name' | 'summary'> {
  commands: readonly CommandSpec[];
}
