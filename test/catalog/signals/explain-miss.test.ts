import { expect, it } from 'vitest';
import type { SignalEntry } from '#catalog/patterns/signal-schema';
import { explainMiss } from './explain-miss.ts';
import { recordOf } from './signals-fixture.ts';

const entry: SignalEntry = {
  signal: 'slow-operation',
  summary: 'An operation took longer than it should.',
  tone: 'bad',
  about: 'self',
  phrases: { any: ['apply took too long ... <ms>', 'request <peer> is slow'] },
  unless: ['dry run'],
  messages: [],
  cases: { says: ['-'], silent: ['-'] },
};

it('names the phrase that matched furthest and what it expected next', () => {
  expect(explainMiss(entry, recordOf('apply took too short'))).toBe(
    'phrase "apply took too long ... <ms>" matches as far as "apply took too"; it then expects " long", but found " short"',
  );
  expect(explainMiss(entry, recordOf('x\napply took too long (5)'))).toContain('it then expects ... <ms>');
});

it('names the unless phrase that cancels the signal', () => {
  expect(explainMiss(entry, recordOf('dry run: request n1 is slow'))).toBe('canceled by unless "dry run"');
});

it('reports that no phrase matches at all', () => {
  expect(explainMiss(entry, recordOf('all is well'))).toContain('no literal text');
});

it('shows the matched text of a record that does match', () => {
  expect(explainMiss(entry, recordOf('request n1 is slow'))).toContain('matches "request n1 is slow"');
});
