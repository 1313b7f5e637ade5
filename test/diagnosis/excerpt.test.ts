import { expect, it } from 'vitest';
import { isExcerpt, neededIn } from '../../src/diagnosis/excerpt.ts';
import { caseOf, diagnoseLogs } from './diagnose-logs.ts';
import { every, log4j } from './write-log.ts';

const lookup = '30 ERROR java.net.UnknownHostException: store-1.store';
const pause =
  '30 WARN We slept 50631ms instead of 3000ms, this is likely due to a long garbage collecting pause';

it('takes a few records for an excerpt, and a whole log for none', () => {
  const excerpt = caseOf({ 'a.log': log4j(lookup) });
  const whole = caseOf({ 'a.log': log4j(every(1, 0, 60, 'INFO served request #')) });
  expect([isExcerpt(excerpt), isExcerpt(whole)]).toEqual([true, false]);
  expect([1, 2, 8].map((atLeast) => neededIn(excerpt, atLeast))).toEqual([1, 1, 3]);
  expect(neededIn(whole, 8)).toBe(8);
});

it('takes one failed lookup that someone chose to show for the fault, but not one among many records', () => {
  expect(diagnoseLogs({ 'a.log': log4j(lookup) }).map(({ pattern }) => pattern)).toEqual(['dns-failure']);
  expect(diagnoseLogs({ 'a.log': log4j(lookup, every(1, 0, 60, 'INFO served request #')) })).toEqual([]);
});

it('finds a pause that ended where the excerpt begins', () => {
  const [first] = diagnoseLogs({ 'a.log': log4j(pause, '30.1 INFO chore missed its start time') });
  expect([first?.pattern, first?.start]).toEqual(['process-pause', '2026-11-20T09:59:39.369Z']);
});

const fenced = 'INFO [Controller 0] Fencing broker 7 because its session has timed out';

it('names a member by its number where only one node speaks, and not where it may be one that speaks', () => {
  const alone = caseOf({ 'a.log': log4j(`30 ${fenced}`) });
  expect(alone.directory.nodes.map(({ name }) => name)).toEqual(['a', 'broker 7']);
  const two = caseOf({ 'a.log': log4j(`30 ${fenced}`), 'b.log': log4j('30 INFO served') });
  expect(two.directory.nodes.map(({ name }) => name)).toEqual(['a', 'b']);
});

it('takes one rejected certificate in an excerpt for the fault', () => {
  const rejected =
    '30 WARN health check for peer 76267e9078cb09f8 failed: x509: certificate signed by unknown authority';
  expect(diagnoseLogs({ 'a.log': log4j(rejected) })[0]?.pattern).toBe('tls-auth-failure');
});

it('takes the few records of three nodes, each in its file, for what quiet software writes', () => {
  const logs = { 'a.log': log4j(lookup), 'b.log': log4j(lookup) };
  expect([logs, { ...logs, 'c.log': log4j(lookup) }].map((each) => isExcerpt(caseOf(each)))).toEqual([
    true,
    false,
  ]);
});
