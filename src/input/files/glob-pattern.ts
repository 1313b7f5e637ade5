/**
 * A glob, matched one path segment at a time in O(pattern length × name length). No pattern can backtrack for long, and
 * a folder walk can prune subtrees that cannot match. Shell rules apply: `*` and `?` match neither a slash nor a
 * leading dot, `**` matches any number of folders, `[a-z]` and `[!a-z]` one character, `{a,b}` and `{1..3}` are
 * alternatives, and `\` escapes.
 */
export interface GlobPattern {
  /** The folder before the first name with a wildcard. */
  base: string;
  /** The names after it; `**` stands for any number of folders. */
  names: (NamePattern | '**')[];
}

interface NamePattern {
  /** Whether it starts with a literal dot. Only such a pattern matches a hidden name. */
  dot: boolean;
  tests: ('*' | CharacterTest)[];
}

type CharacterTest = (character: string) => boolean;

const MAX_ALTERNATIVES = 1000;

/** Whether a path has a wildcard or an alternative in it. */
export function isGlob(path: string): boolean {
  return /[*?[{]/.test(path);
}

/** The patterns an absolute glob with forward slashes stands for, one for each alternative in braces (at most 1000). */
export function parseGlob(glob: string): GlobPattern[] {
  return expandBraces(glob).map((pattern) => {
    const parts = pattern.split('/').filter((part, index) => part !== '' || index === 0);
    const wild = parts.findIndex((part) => /[*?[]/.test(part.replace(/\\./g, '')));
    const first = wild < 0 ? parts.length - 1 : wild;
    const base = parts.slice(0, first).join('/').replace(/\\(.)/g, '$1');
    return { base: base === '' ? '/' : base, names: parts.slice(first).map(parseName) };
  });
}

/** The initial states of the matcher. A state is an index into `names`. */
export function startStates(pattern: GlobPattern): Set<number> {
  return skipGlobstars(pattern, new Set([0]));
}

/** The states after consuming one path segment. */
export function nextStates(pattern: GlobPattern, states: ReadonlySet<number>, name: string): Set<number> {
  const next = new Set<number>();
  for (const state of states) {
    const part = pattern.names[state];
    if (part === '**') {
      if (!name.startsWith('.')) next.add(state);
    } else if (part !== undefined && matchesName(part, name)) next.add(state + 1);
  }
  return skipGlobstars(pattern, next);
}

/** Whether the states include the accepting one. */
export function isMatched(pattern: GlobPattern, states: ReadonlySet<number>): boolean {
  return states.has(pattern.names.length);
}

/** Whether the pattern matches a relative path with forward slashes, or a folder that the path is in. */
export function matchesPath(pattern: GlobPattern, path: string): boolean {
  let states = startStates(pattern);
  return path.split('/').some((name) => {
    states = nextStates(pattern, states, name);
    return isMatched(pattern, states);
  });
}

/** Adds the states in which `**` matches no folder. */
function skipGlobstars(pattern: GlobPattern, states: Set<number>): Set<number> {
  for (const state of states) if (pattern.names[state] === '**') states.add(state + 1);
  return states;
}

/** Wildcard matching that backtracks only to the most recent `*`. */
function matchesName(pattern: NamePattern, name: string): boolean {
  if (name.startsWith('.') && !pattern.dot) return false;
  const { tests } = pattern;
  let at = 0;
  let star = -1;
  let retry = 0;
  for (let i = 0; i < name.length; ) {
    const test = tests[at];
    if (test === '*') {
      star = at++;
      retry = i;
    } else if (test?.(name.charAt(i))) {
      at++;
      i++;
    } else if (star >= 0) {
      at = star + 1;
      i = ++retry;
    } else return false;
  }
  while (tests[at] === '*') at++;
  return at === tests.length;
}

function parseName(text: string): NamePattern | '**' {
  if (text === '**') return '**';
  const tests: NamePattern['tests'] = [];
  for (let i = 0; i < text.length; i++) {
    const character = text.charAt(i);
    const closing = character === '[' ? text.indexOf(']', i + 2) : -1;
    if (character === '*') tests.push('*');
    else if (character === '?') tests.push(() => true);
    else if (closing > 0) {
      tests.push(parseClass(text.slice(i + 1, closing)));
      i = closing;
    } else tests.push(literal(character === '\\' && i + 1 < text.length ? text.charAt(++i) : character));
  }
  return { dot: /^\\?\./.test(text), tests };
}

function literal(wanted: string): CharacterTest {
  return (character) => character === wanted;
}

function parseClass(text: string): CharacterTest {
  const negated = text.startsWith('!') || text.startsWith('^');
  const ranges: [string, string][] = [];
  for (let i = negated ? 1 : 0; i < text.length; i++) {
    const from = text.charAt(i);
    if (text.charAt(i + 1) === '-' && i + 2 < text.length) {
      ranges.push([from, text.charAt(i + 2)]);
      i += 2;
    } else ranges.push([from, from]);
  }
  return (character) => ranges.some(([from, to]) => from <= character && character <= to) !== negated;
}

/** Expands the braces of a pattern from left to right; braces without a comma or a range stand for themselves. */
function expandBraces(pattern: string): string[] {
  const done: string[] = [];
  const open = [pattern];
  while (open.length > 0 && done.length + open.length <= MAX_ALTERNATIVES) {
    const next = open.shift() ?? '';
    const brace = firstBrace(next);
    if (brace === undefined) done.push(next);
    else
      open.unshift(
        ...brace.options.map((option) => next.slice(0, brace.start) + option + next.slice(brace.end)),
      );
  }
  return [...done, ...open].slice(0, MAX_ALTERNATIVES);
}

interface Brace {
  start: number;
  end: number;
  options: string[];
}

function firstBrace(pattern: string): Brace | undefined {
  for (let start = 0; start < pattern.length; start++) {
    if (pattern.charAt(start) === '\\') start++;
    else if (pattern.charAt(start) === '{') {
      const brace = braceAt(pattern, start);
      if (brace !== undefined) return brace;
    }
  }
  return undefined;
}

function braceAt(pattern: string, start: number): Brace | undefined {
  const commas: number[] = [];
  let depth = 0;
  for (let i = start; i < pattern.length; i++) {
    const character = pattern.charAt(i);
    if (character === '\\') i++;
    else if (character === '{') depth++;
    else if (character === ',' && depth === 1) commas.push(i);
    else if (character === '}' && --depth === 0) {
      const inner = pattern.slice(start + 1, i);
      const options = commas.length > 0 ? splitAt(pattern, start, commas, i) : numbersIn(inner);
      return options === undefined ? undefined : { start, end: i + 1, options };
    }
  }
  return undefined;
}

function splitAt(text: string, start: number, commas: number[], end: number): string[] {
  const bounds = [start, ...commas, end];
  return bounds.slice(1).map((bound, index) => text.slice((bounds[index] ?? 0) + 1, bound));
}

function numbersIn(text: string): string[] | undefined {
  const range = /^(\d{1,6})\.\.(\d{1,6})$/.exec(text);
  if (range === null) return undefined;
  const [from, to] = [Number(range[1]), Number(range[2])];
  const count = Math.min(Math.abs(to - from) + 1, MAX_ALTERNATIVES);
  return Array.from({ length: count }, (_, index) => String(from < to ? from + index : from - index));
}
