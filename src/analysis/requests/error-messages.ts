/**
 * Compares the error message of a failed span with that of its failed child. `failed-spans.ts` and
 * `traces/error-flow.ts` use the result to tell an error that is only passed up from a new error.
 */

/** A message that gives only a status: `error`, `HTTP 503`, `Bad Gateway`. */
const ONLY_STATUS =
  /^(?:error|failed|failure|true)?$|^(?:\w{1,20}:? ){0,8}5\d\d$|^(?:(?:http )?\d{1,3}:? )?(?:internal(?: server)?(?: error)?|bad gateway|(?:service )?unavailable|gateway time-?out|unknown)$/i;
/** Words that add nothing to the name of the failed child, as in `call to rates failed`. */
const FILLERS = 'a an the to from in with call request rpc returned failed failure error upstream'.split(' ');
export const MAX_COMPARED_CHARS = 600;

/** Whether a message says no more than that the child with this name has failed. */
export function addsNothing(message: string, childName: string): boolean {
  const text = message.slice(0, MAX_COMPARED_CHARS);
  const known = new Set([...FILLERS, ...wordsIn(childName)]);
  return ONLY_STATUS.test(text) || wordsIn(text).every((word) => known.has(word));
}

/** Whether one message contains the other, and the contained message is more than a status. */
export function sharesText(...messages: [string, string]): boolean {
  const [a = '', b = ''] = messages.map((text) => text.slice(0, MAX_COMPARED_CHARS));
  return (a.includes(b) && !ONLY_STATUS.test(b)) || (b.includes(a) && !ONLY_STATUS.test(a));
}

function wordsIn(text: string): string[] {
  return text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
}
