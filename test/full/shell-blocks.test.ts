import { describe, it } from 'vitest';
import { expectBlockWorks, runInShell, SHELL_BLOCKS } from '../documents/shell-blocks.ts';

describe('a shell block of the documents works with the built program', () => {
  it.each(SHELL_BLOCKS)('$name', (block) => expectBlockWorks(block, runInShell));
});
