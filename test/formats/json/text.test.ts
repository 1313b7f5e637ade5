import { describe, expect, it } from 'vitest';
import { quoteNonFinite, repairStrings } from '#formats/json/text';

describe('JSON text', () => {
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
