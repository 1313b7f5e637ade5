/**
 * Decides whether a text says that something failed, by a failure word of `patterns/words.yaml` or the name of an
 * exception class.
 */

import { once } from '#common/once';
import { loadCatalog } from '../patterns/load-catalog.ts';

const failureWording = once(() => {
  const phrases = loadCatalog().words.failures.join('|');
  // Not in a path or a longer name, and not a counter or a setting: `/errors`, `on_error`, `failed=0`, `0 failed`,
  // `errors.tolerance = none`.
  return new RegExp(
    `(?<![\\w/.-]|\\b(?:0|no|without) )(?:${phrases})(?![\\w"']{0,12}(?:=|: ?(?:0|false|null)\\b(?! [a-z]{1,20}(?: |$)))|\\w{0,12}\\.[\\w.]{1,60} ?=)`,
    'i',
  );
});
const EXCEPTION_CLASS = /[A-Za-z](?:Exception|Error)\b/;

export function isWordedAsFailure(text: string): boolean {
  return failureWording().test(text) || EXCEPTION_CLASS.test(text);
}
