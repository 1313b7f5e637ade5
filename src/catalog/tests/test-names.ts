/**
 * Decides whether two names mean the same test. A runner writes a test's name in several ways, and its XML report
 * in yet another.
 */

/** A name without the punctuation in which the reports of one test differ. */
export function testKey(name: string): string {
  // Older versions of Maven write `method(Class)`.
  const dotted = name.replace(/^(\w+)\(([\w.$]+\.[\w$]+)\)$/, '$2.$1');
  return `.${dotted.replace('.py::', '.').replace(/::|\//g, '.')}`;
}

/** Whether a runner names a test again: with or without its module, its arguments, or the step that failed. */
export function isNamedAgain(earlier: string, later: string): boolean {
  const [first, second] = [testKey(earlier), testKey(later)];
  return (
    first.endsWith(second) ||
    second.endsWith(first) ||
    first.replace(/\b[([].*/, '').endsWith(second) ||
    (POSITION.test(first) && (first.startsWith(`${second} › `) || second.startsWith(`${first} › `)))
  );
}

/** Whether two runs name one test. Either may leave out its file and its suites, and an edit may have moved it. */
export function isSameTest(earlier: string, later: string): boolean {
  const keyOf = (name: string): string => testKey(name.replace(POSITION, '')).replace(/ [>›] /g, '.');
  const [first, second] = [keyOf(earlier), keyOf(later)];
  // Some reporters of Mocha join suites and test with spaces.
  const spaced = (name: string): string => name.replaceAll(' › ', ' ');
  return first.endsWith(second) || second.endsWith(first) || spaced(earlier) === spaced(later);
}

/** The line and column of a test in its file. */
const POSITION = /:\d{1,9}:\d{1,9}/;
/** Of a name with more words than this, only the last words are compared. */
const MAX_WORDS = 30;

/**
 * Maps names in a report to names in a log, where the words of either name are the last words of the other. A name
 * with several possible partners is left out.
 */
export function namesInLogs(reported: Iterable<string>, logged: Iterable<string>): Map<string, string> {
  const [byWords, byEnd] = [new Map<string, string[]>(), new Map<string, string[]>()];
  for (const name of new Set(logged))
    for (const [i, end] of endsOf(name).entries())
      (i === 0 ? byWords : byEnd).getOrInsert(end, []).push(name);
  const pairs = [...new Set(reported)].flatMap((name): [string, string][] => {
    const ends = endsOf(name);
    const matches = [...ends.flatMap((end) => byWords.get(end) ?? []), ...(byEnd.get(ends[0] ?? '') ?? [])];
    return matches.length === 1 ? matches.map((match) => [name, match]) : [];
  });
  const claims = Map.groupBy(pairs, ([, match]) => match);
  return new Map(pairs.filter(([, match]) => claims.get(match)?.length === 1));
}

/** The suffixes of a name: all its words, then all but the first word, and so on. */
function endsOf(name: string): string[] {
  // unittest writes `method (module.Class.method)`.
  const full = /^\w+ \(([\w.]+)\)$/.exec(name)?.[1] ?? name;
  const words = (
    testKey(full)
      .replace(POSITION, '')
      .match(/[\p{L}\d_]+/gu) ?? []
  ).slice(-MAX_WORDS);
  return words.map((_, i) => words.slice(i).join(' '));
}
