/** Whether a word, in lower case, stands at a place of a text for what it means and not for a node that is called so. */
export function isCommonWord(text: string, at: number, word: string): boolean {
  return (
    (ROLES.has(word) && !isUsedAsName(text, at, word.length)) ||
    isCounted(text, at, word) ||
    isLogger(text, at, word)
  );
}

/** Words for what something is in a sentence; a node of that name is meant only where the word stands as a name. */
const ROLES = new Set([
  'client',
  'server',
  'node',
  'peer',
  'member',
  'worker',
  'replica',
  'master',
  'slave',
  'primary',
  'standby',
  'leader',
  'follower',
  'consumer',
  'producer',
  'publisher',
  'subscriber',
  'queue',
]);

/** Whether a word stands as a name does: as a value (`host=client`, `"to":"client"`), or with a port, a path or a domain. */
function isUsedAsName(text: string, at: number, length: number): boolean {
  const after = text.slice(at + length, at + length + 2);
  if (/^[:.]\w|^\//.test(after)) return true;
  return (
    /["'=@/([]$/.test(text.slice(Math.max(0, at - 1), at)) &&
    !/^["']\s?:/.test(after) &&
    !/^["']?\s*=/.test(after)
  );
}

/** What stands before things that are many: `the orders`, `12 payments`. */
const MANY = /(?:^|[^\w.:/-])(?:the|these|those|all|some|any|no|more|\d{1,9}) $/i;
/** `the orders service`: there it is a name after all. */
const SERVICE = /^ (?:services?|servers?|nodes?|hosts?|apps?|apis?|instances?|pods?|containers?)(?![a-z])/i;

/** Whether a word speaks of things in a sentence (`can't get at the orders`), though a node has such a name. */
function isCounted(text: string, at: number, word: string): boolean {
  if (!/^[a-z]{3,}[^s]s$/.test(word)) return false;
  return (
    MANY.test(text.slice(Math.max(0, at - 12), at)) &&
    !SERVICE.test(text.slice(at + word.length, at + word.length + 12))
  );
}

/** What follows a logger in a header: its line and function, it may be, and the level. */
const LEVEL_FOLLOWS =
  /^(?::\d{1,5})?(?: [\w<>]{1,60})?[ :|-]{1,3}(?:DEBUG|INFO|WARN|WARNING|ERROR|CRITICAL)\b/;

/** Whether a word is the module that writes the record (`parsl.dataflow.dflow:99 launch INFO:`), though a log bears the name of its package. */
function isLogger(text: string, at: number, word: string): boolean {
  return word.includes('.') && LEVEL_FOLLOWS.test(text.slice(at + word.length, at + word.length + 80));
}
