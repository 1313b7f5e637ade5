import { describe, expect, it } from 'vitest';
import { shorten, shortenFrame } from '../../../src/old-diagnosis/changes/shorten-text.ts';

const ID = '4e9afdbf-1c2d-4e5f-8a9b-0c1d2e3f4a5b';

describe('a shortened text', () => {
  it('is unchanged if it fits', () => {
    expect(shorten(`lost order=${ID} note=""`, 100)).toBe(`lost order=${ID} note=""`);
  });

  it('loses ids, headers and empty fields before its sentence', () => {
    const text = `request=${'a'.repeat(5)} run_id=${ID} note="" headers={"accept":"*/*","host":"shop"} the ledger is sealed for this day`;
    expect(shorten(text, 60)).toBe('request=aaaaa the ledger is sealed for this day');
  });

  it('keeps a sentence that stands between long runs of fields', () => {
    const fields = Array.from({ length: 20 }, (_, i) => `f${i}=${i}`).join(' ');
    expect(shorten(`${fields} the patch marker has no matching command ${fields}`, 100)).toContain(
      'the patch marker has no matching command',
    );
  });

  it('keeps the start of a text that is all prose', () => {
    const text = `Could not use /var/log/slow.log for logging (error 13 - Permission denied). ${'Turn it on again when that is fixed. '.repeat(5)}`;
    expect(shorten(text, 130)).toMatch(/^Could not use \/var\/log\/slow\.log/);
  });

  it('keeps the table and the condition of a statement', () => {
    const columns = Array.from({ length: 30 }, (_, i) => `o.column_${i}`).join(', ');
    expect(shorten(`slow: SELECT ${columns} FROM orders WHERE customer_id = $1`, 80)).toBe(
      'slow: SELECT … FROM orders WHERE customer_id = $1',
    );
  });

  it.each([40, 60, 80, 100, 120])('has an id whole or not at all at %i characters', (chars) => {
    const text = shorten(
      `the worker gave up on ${ID} after it had waited for the lock of ${ID} for a long time`,
      chars,
    );
    expect(text.length).toBeLessThanOrEqual(chars);
    expect(text.replaceAll(ID, '')).not.toMatch(/4e9a|4a5b/);
  });

  it('is a frame without its archive', () => {
    expect(shortenFrame('com.shop.Cart.add(Cart.java:88) ~[shop-1.2.jar:1.2]', 100)).toBe(
      'com.shop.Cart.add(Cart.java:88)',
    );
  });
});
