import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { nearestName } from '../../common/nearest-name.ts';
import { UserError } from '../../common/user-error.ts';
import type { CommandInput, CommandSpec } from './define-command.ts';
import { parameterFlag } from './translate.ts';

/**
 * The arguments of a command. Throws a `UserError` that names an unknown option and the nearest known one, or an
 * option whose value is missing.
 */
export function parseArguments(argv: readonly string[], spec: CommandSpec): CommandInput {
  const options = Object.fromEntries(
    Object.entries(spec.options).map(([name, { type }]) => [name, { type, multiple: true }]),
  );
  const { tokens } = parseArgs({
    args: fillDefaultChoices(argv, spec),
    options,
    strict: false,
    tokens: true,
  });
  const values = new Map<string, string[]>();
  const positionals: string[] = [];
  let last: string | undefined;
  for (const token of tokens) {
    if (token.kind === 'positional')
      (last === spec.variadic && last ? values.get(last) : positionals)?.push(token.value);
    if (token.kind !== 'option') continue;
    last = token.name;
    const known = Object.hasOwn(spec.options, token.name) ? spec.options[token.name] : undefined;
    if (known === undefined) throw new UserError(unknownOption(token.rawName, spec));
    if (known.type === 'boolean' && token.value !== undefined) {
      throw new UserError(`${token.rawName} takes no value, but got "${token.value}"`);
    }
    const looksLikeOption = !token.inlineValue && /^--?[a-z]/i.test(token.value ?? '');
    if (known.type === 'string' && (token.value === undefined || looksLikeOption)) {
      throw new UserError(`${token.rawName} needs a value: ${token.rawName} ${known.value ?? 'VALUE'}`);
    }
    values.set(token.name, [...(values.get(token.name) ?? []), token.value ?? 'true']);
  }
  return {
    text: (name) => values.get(name)?.at(-1),
    all: (name) => values.get(name) ?? [],
    list: (name) => values.get(name)?.flatMap((value) => value.split(',').filter((part) => part !== '')),
    flag: (name) => values.has(name),
    positionals,
    given: [...positionals, ...[...values.values()].flat()].flatMap((value) => [value, ...value.split(',')]),
    command: spec,
  };
}

/**
 * An option whose value is optional gets its first choice unless a value follows. A plain word that is not a file counts
 * as the value, so that a misspelled choice is reported as such.
 */
function fillDefaultChoices(argv: readonly string[], spec: CommandSpec): string[] {
  return argv.map((word, i) => {
    const choices = word.startsWith('--') ? spec.options[word.slice(2)]?.choices : undefined;
    if (choices === undefined) return word;
    const next = argv[i + 1] ?? '';
    const isValue = choices.includes(next) || (/^\w[\w-]*$/.test(next) && !existsSync(next));
    return isValue ? word : `${word}=${choices[0]}`;
  });
}

function unknownOption(name: string, spec: CommandSpec): string {
  const bare = name.replace(/^-+/, '');
  const near = nearestName(bare, [...Object.keys(spec.options), 'help', 'version']);
  const meant = parameterFlag(bare.replaceAll('-', '_'), spec) ?? (near && `--${near}`);
  const advice = meant?.startsWith('--') ? `did you mean ${meant}?` : `pass ${meant} without an option`;
  const hint = meant === undefined ? '' : `; ${advice}`;
  return `unknown option ${name}${hint} (dsdebug ${spec.name} --help lists the options)`;
}
