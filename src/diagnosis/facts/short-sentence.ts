/** Shortens a row of the page to a sentence for the verdict. The row has the rest. */

import { keepStart } from '../../common/shorten.ts';

/** With a second sentence and a suspect, a verdict then has about 300 characters. */
const MAX_CHARS = 170;
/** A shorter start may say too little. */
const MIN_CHARS = 110;

/** It ends after a clause if it can, and else after a word, with an ellipsis. */
export function shortSentence(text: string): string {
  if (text.length <= MAX_CHARS) return text;
  const clauseEnd = text.lastIndexOf('; ', MAX_CHARS);
  if (clauseEnd >= MIN_CHARS) return text.slice(0, clauseEnd);
  const wordEnd = text.lastIndexOf(' ', MAX_CHARS);
  return keepStart(text, wordEnd >= MIN_CHARS ? wordEnd : MAX_CHARS);
}
