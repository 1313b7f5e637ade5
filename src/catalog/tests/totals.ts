/** Reads the counts in a runner's summary, such as `2 failed` or `Failures: 2`. */

const COUNT_AFTER = /\b([a-z]{3,12}(?: [a-z]{3,12})?)(?::? {1,9}|=)(\d{1,9})\b/gi;
const COUNT_BEFORE = /\b(\d{1,9}) ([a-z]{3,12}(?: [a-z]{3,12})?)\b/gi;
const LABELS = [
  ['passed', /^(?:x?pass(?:ed)?|passing|tests? passed|succeeded)$/i],
  // NUnit counts the tests that passed with a warning apart. Other runners count `warnings`, which are no tests.
  ['passed', /^Warnings$/],
  ['failed', /^(?:(?:subtests? )?failed|fail|failures?|errors?|cancell?ed|unexpected successes)$/i],
  // AVA writes `1 lifecycle function failed` and `1 test remained pending after a timeout`.
  ['failed', /^(?:failing|(?:tests?|hooks?|exec) failed|timed out|lifecycle functions?|tests? remained)$/],
  ['skipped', /^(?:skip|ignored|todo|xfail|pending|inconclusive|expected fail)/i],
  ['skipped', /^(?:tests? (?:skipped|todo)|known failures?)$/],
  ['flaky', /^flak/i],
  ['reruns', /^reruns?$/i],
  ['total', /^(?:tests?(?: run| completed| count)?|total(?: tests)?|examples?)$/i],
] as const;

export type Label = (typeof LABELS)[number][0];

/** Undefined for words that count no tests, such as `warnings` or `subtests passed`. */
export function labelOf(words: string): Label | undefined {
  return LABELS.find(([, regex]) => regex.test(words))?.[0];
}

export function countsIn(text: string): [Label, number][] {
  const pair = (words = '', count = ''): [Label, number][] => {
    const label = labelOf(words);
    return label ? [[label, Number(count)]] : [];
  };
  const before = [...text.matchAll(COUNT_BEFORE)].flatMap(([, count, words]) => pair(words, count));
  const after = [...text.matchAll(COUNT_AFTER)].flatMap(([, words, count]) => pair(words, count));
  return after.length > before.length ? after : before;
}
