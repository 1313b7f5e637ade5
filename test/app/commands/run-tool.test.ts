import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { colorMarkdown } from '#app/commands/run-tool';

const visible = async (text: string) => stripVTControlCharacters(colorMarkdown(text));

describe('colorMarkdown', () => {
  it('replaces the markup of headings and of bold openings', async () => {
    expect(await visible('**Root cause: a * b**\n## F1\n- **G1c**: cycle\n1. **Title** mem-1')).toBe(
      'Root cause: a * b\nF1\n- G1c: cycle\n1. Title mem-1',
    );
  });

  it.each([
    "- Next: dsdebug query 'logs/**/a/**' --format lines",
    '- 10:00:00 db1: **FATAL** error',
    '````\n```\n# a.log:1  **b**\n````',
  ])('keeps the characters of %j', async (text) => {
    expect(await visible(text)).toBe(text);
  });
});
