import { describe, expect, it } from 'vitest';
import { endOfValue, quoteNonFinite, repairStrings } from '../../../src/input/json/text.ts';

describe('JSON text', () => {
  it('has the end of a value found past nested commas and brackets', () => {
    const text = String.raw`{"a":[1,"\"],"],"b":2}`;
    expect(endOfValue(text, 5, text.length)).toBe(text.indexOf(',"b"'));
    expect(endOfValue(text, 5, 10)).toBeUndefined();
  });

  it('has NaN and Infinity quoted, but not inside strings', () => {
    expect(quoteNonFinite(String.raw`[NaN,-Infinity,"a \" NaN b",NaNo]`)).toBe(
      String.raw`["NaN","-Infinity","a \" NaN b",NaNo]`,
    );
  });

  it('has control characters and stray backslashes repaired, and valid escapes kept', () => {
    expect(JSON.parse(repairStrings('["a\tb","C:\\dir\\users"]'))).toEqual(['a b', 'C:\\dir\\users']);
    const valid = String.raw`["\\d\n\u00e9\"😀"]`;
    expect(repairStrings(valid)).toBe(valid);
  });
});
