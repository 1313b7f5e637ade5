/**
 * Splits the arguments of `go test` into flags, packages and arguments for the test binary, as Go does, so that
 * dsdebug can add its own flags.
 */

/** The flags of `go test` and `go build` that take no value, and those that take one. */
const SWITCHES = new Set(
  `a artifacts asan benchmem buildvcs c cover failfast fullpath h help json linkshared modcacherw msan n race short trimpath v
  work x`.split(/\s+/),
);
const VALUED = new Set(
  `C asmflags bench benchtime blockprofile blockprofilerate buildmode compiler count covermode coverpkg coverprofile cpu
  cpuprofile exec fuzz fuzzminimizetime fuzztime gccgoflags gcflags installsuffix ldflags list memprofile memprofilerate mod
  modfile mutexprofile mutexprofilefraction o outputdir overlay p parallel pgo pkgdir run shuffle skip tags timeout toolexec
  trace vet`.split(/\s+/),
);

export interface Flag {
  /** Without dashes, and without `test.`. */
  readonly name: string;
  /** `true` for a switch without a value. */
  readonly value: string;
  readonly words: readonly string[];
}

export interface TestArguments {
  /** The flags that Go knows, wherever they stood. */
  readonly flags: readonly Flag[];
  readonly packages: readonly string[];
  /** What only the test binary gets. */
  readonly rest: readonly string[];
}

/** @param args the words after `go` @returns undefined if the command is not `test` */
export function testArgumentsIn(args: readonly string[]): TestArguments | undefined {
  // `-C` may come before the command.
  const at = /^--?C$/.test(args[0] ?? '') ? 2 : Number(/^--?C=/.test(args[0] ?? ''));
  return args[at] === 'test' ? split(args.toSpliced(at, 1)) : undefined;
}

function split(args: readonly string[]): TestArguments {
  const [flags, packages, rest]: [Flag[], string[], string[]] = [[], [], []];
  const words = [...args];
  let [isListClosed, mayBeValue] = [false, false];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const { name, value } = flagIn(word);
    const isOperand = !word.startsWith('-');
    if (word === '--' || name === 'args' || (isOperand && isListClosed && !mayBeValue)) {
      rest.push(word, ...words.splice(0));
    } else if (isOperand) (isListClosed ? rest : packages).push(word);
    else if (SWITCHES.has(name)) flags.push({ name, value: value ?? 'true', words: [word] });
    else if (VALUED.has(name)) {
      const own = [word, ...words.splice(0, Number(value === undefined))];
      flags.push({ name, value: value ?? own[1] ?? '', words: own });
    } else rest.push(word);
    isListClosed ||= rest.length > 0 || (!isOperand && packages.length > 0);
    mayBeValue = !isOperand && value === undefined && rest.at(-1) === word;
  }
  return { flags, packages, rest };
}

function flagIn(word: string): { name: string; value: string | undefined } {
  const [, name = '', value] = /^--?(?:test\.)?([^=]{0,100})(?:=(.*))?$/s.exec(word) ?? [];
  return { name, value };
}

/** The flags in the variable `GOFLAGS`, in which quotes may enclose a whole flag. */
export function flagsIn(variable: string): Flag[] {
  const words = variable.match(/'[^']*'|"[^"]*"|\S+/g) ?? [];
  return words.map((word) => {
    const { name, value = 'true' } = flagIn(/^['"]/.test(word) ? word.slice(1, -1) : word);
    return { name, value, words: [word] };
  });
}

/** The arguments after `go`. @param added they override the flags that were given */
export function wordsOf({ flags, packages, rest }: TestArguments, ...added: string[]): string[] {
  return ['test', ...flags.flatMap(({ words }) => words), ...added, ...packages, ...rest];
}
