import { load } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import { type PatternEntry, patternFile } from '#catalog/patterns/pattern-schema';
import { renderPattern } from '#catalog/patterns/render-pattern';
import { patternText } from './catalog-fixture.ts';

const BASE = patternFile.parse(load(patternText('node-crash', 'crash-loop')));
const FAULT = {
  inject: [
    { action: 'hold', what: 'the copy' },
    { action: 'kill', what: 'the primary at its reply' },
  ],
  scenario: 'write one key',
  assert: 'the key is there',
};

function entry(fault?: object): PatternEntry {
  return { ...patternFile.parse({ ...BASE, fault }), category: 'node', symptoms: ['gone'], accounts: [] };
}

describe('the fault of a pattern', () => {
  it('is rendered as one paragraph, with the actions that a search needs', () => {
    expect(renderPattern(entry(FAULT))).toContain(
      '## Provoke it in your system\nInject: hold the copy; and kill the primary at its reply. Scenario: write one key. Assert: the key is there. Since kill can harm data, a search tries it only with the actions hold,kill.\n',
    );
  });

  it('names its recipe', () => {
    expect(renderPattern(entry({ ...FAULT, recipe: 'etcd' }))).toContain(
      'hold,kill. Example: sessions/clusters/etcd in the package.\n',
    );
  });

  it('is optional', () => {
    expect(renderPattern(entry())).not.toContain('Provoke it');
  });

  it.each([
    [{ inject: [] }, 'fault.inject'],
    [{ inject: [{ action: 'drop', what: 'the copy' }] }, 'fault.inject.0.action'],
    [{ scenario: 'Write one key.' }, 'fault.scenario'],
    [{ recipe: '../etcd' }, 'fault.recipe'],
    [{ assert: undefined }, 'fault.assert'],
  ])('is refused with %j', (change, path) => {
    const { error } = patternFile.safeParse({ ...BASE, fault: { ...FAULT, ...change } });
    expect(error?.issues.map((issue) => issue.path.join('.'))).toEqual([path]);
  });
});
