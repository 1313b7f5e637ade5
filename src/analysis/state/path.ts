/**
 * Paths into a snapshot (the parsed state of one node): how answers write them, and how the patterns of the
 * `ignore` argument match them. A row is an item of a list that is identified by an id instead of its
 * position.
 */

import { matchesParts } from '#common/text-search';
import { UserError } from '#common/user-error';

/** A member's name, a position in a list, a range of positions, or the id of a row and the fields it is made of. */
export type PathStep = string | number | { from: number; to: number } | { key: string; id: string };

/** The member that holds the value of `a` if key=value text also sets `a.b`. Paths leave it out. */
export const OWN_VALUE = '(value)';

const PLAIN_NAME = /^[^\s.[\]"*]+$/;
const PLAIN_ID = /^[^[\]"*]*$/;

/** Writes `users[id=7].emails[0]`, or `hosts["db.example"]` for a name with special characters. The root is `$`. */
export function formatPath(path: readonly PathStep[]): string {
  const parts = path.map((step, i) => {
    if (typeof step === 'number') return `[${step}]`;
    if (typeof step === 'string') {
      if (step === OWN_VALUE && i > 0) return '';
      return PLAIN_NAME.test(step) ? `${i === 0 ? '' : '.'}${step}` : `[${JSON.stringify(step)}]`;
    }
    if ('from' in step) return `[${step.from}:${step.to}]`;
    return `[${step.key}=${PLAIN_ID.test(step.id) ? step.id : JSON.stringify(step.id)}]`;
  });
  return parts.join('') || '$';
}

/** One step of a pattern. It stands for any number of steps, or holds the literal parts between its wildcards. */
type StepPattern = 'any-depth' | readonly string[];

/** How far one pattern has matched. */
interface PatternPosition {
  readonly pattern: string;
  /** Both are undefined at the end of the pattern. */
  readonly matcher?: StepPattern;
  readonly next?: PatternPosition;
}

/** The patterns that can still match below a path. */
export type IgnoreState = readonly PatternPosition[];

const NOTHING: IgnoreState = [];
const SEGMENT = /\.?(?:\[([^[\]"=]*=)?("(?:[^"\\]|\\.)*")\]|\[([^[\]"]*)\]|([^.[\]]+))/y;

/** Matches `ignore` patterns step by step during a walk, and records which of them matched. */
export class IgnorePatterns {
  readonly start: IgnoreState;
  readonly matched = new Set<string>();

  /** @throws UserError if a pattern is malformed */
  constructor(patterns: readonly string[]) {
    const positions = patterns.map((pattern) =>
      parsePattern(pattern).reduceRight<PatternPosition>((next, matcher) => ({ pattern, matcher, next }), {
        pattern,
      }),
    );
    this.start = positions;
  }

  /**
   * The state below a member, or undefined if the member is ignored.
   * @param key for a row, the fields that its id is made of
   */
  enter(state: IgnoreState, name: string, key?: string): IgnoreState | undefined {
    if (state.length === 0) return NOTHING;
    let below = advance(state, name);
    if (key !== undefined) below = union(below, advance(state, `${key}=${name}`));
    // A pattern need not quote a name that contains dots.
    if (name.includes('.')) below = union(below, name.split('.').reduce(advance, state));
    let isIgnored = false;
    for (const { pattern, matcher } of below) {
      if (matcher !== undefined) continue;
      this.matched.add(pattern);
      isIgnored = true;
    }
    return isIgnored ? undefined : below;
  }
}

function union(a: IgnoreState, b: IgnoreState): IgnoreState {
  return [...a, ...b.filter((position) => !a.includes(position))];
}

function advance(state: IgnoreState, name: string): IgnoreState {
  const below: PatternPosition[] = [];
  for (const position of state) {
    let at: PatternPosition | undefined = position;
    for (; at?.matcher === 'any-depth'; at = at.next) if (!below.includes(at)) below.push(at);
    if (at?.matcher && at.next && matchesParts(at.matcher, name) && !below.includes(at.next))
      below.push(at.next);
  }
  return below;
}

function parsePattern(pattern: string): StepPattern[] {
  const isAnchored = /^\$[.[]/.test(pattern);
  const text = (isAnchored ? pattern.slice(1) : pattern).replace(/^\.\./, '**.');
  const matchers: StepPattern[] = [];
  for (let at = 0; at < text.length; at = SEGMENT.lastIndex) {
    SEGMENT.lastIndex = at;
    const [, key = '', quoted, bracketed, name] = SEGMENT.exec(text) ?? malformed(pattern);
    if (quoted !== undefined) matchers.push([key + unquote(quoted, pattern)]);
    else matchers.push(name === '**' ? 'any-depth' : (name ?? (bracketed || '*')).split('*'));
  }
  // `updated_at` and `*.updated_at` mean that name wherever it is.
  if (!isAnchored && text.startsWith('*.')) matchers[0] = 'any-depth';
  else if (!isAnchored && matchers.length === 1 && !text.startsWith('[')) matchers.unshift('any-depth');
  if (matchers.at(-1) === 'any-depth') matchers[matchers.length - 1] = ['', ''];
  return matchers;
}

function unquote(quoted: string, pattern: string): string {
  try {
    return String(JSON.parse(quoted));
  } catch {
    return malformed(pattern);
  }
}

function malformed(pattern: string): never {
  throw new UserError(
    `"ignore" has a malformed path: ${pattern.slice(0, 100)}. Write it like the paths in the answer, with * for any name and ** for any depth: users[*].last_seen, cache.**, hosts["db.example"].`,
  );
}
