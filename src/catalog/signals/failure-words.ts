/** Whether a text says in plain words that something failed. */

import { once } from '../../common/once.ts';
import { loadCatalog } from '../patterns/load-catalog.ts';

const failureWording = once(() => {
  const phrases = loadCatalog().words.failures.join('|');
  // Not in a path or a longer name, and not a counter or a setting: `/errors`, `on_error`, `failed=0`, `0 failed`.
  return new RegExp(
    `(?<![\\w/.-]|\\b(?:0|no|without) )(?:${phrases})(?![\\w"']{0,12}(?:=|: ?(?:0|false|null)\\b))`,
    'i',
  );
});
const EXCEPTION_CLASS = /[a-z](?:Exception|Error)\b/;

export function isWordedAsFailure(text: string): boolean {
  return failureWording().test(text) || EXCEPTION_CLASS.test(text);
}
