/**
 * Removes or replaces the characters and tags in log text that could control a terminal, hide text or pose as
 * instructions to a language model.
 */

/**
 * Terminal escape sequences: Buildkite's timestamps, GitLab's section markers, Jenkins's console notes, OSC (titles,
 * links), CSI (colors, cursor) and the two-character ones.
 */
const TERMINAL =
  /\u001b_bk;t=\d{1,16}\u0007|section_(?:start|end):\d{10}:[\w.[\]=,-]{1,300}\r|\u001b\[8mha:[\w+/=]*|\u001b\][^\u0007\u001b]*(?:\u0007|\u001b\\)?|(?:\u001b\[|\u009b)[0-?]*[ -/]*[@-~]|\u001b[ -/]*[0-~]/g;

/**
 * Characters that are invisible or change the text direction: zero-width, bidirectional, fillers, tags, variation
 * selectors.
 */
const INVISIBLE =
  /\u034f|[\u180b-\u180f]|[\ufe00-\ufe0f]|[\u00ad\u061c\u115f\u1160\u17b4\u17b5\u200b-\u200f\u202a-\u202e\u2060-\u206f\u3164\ufeff\uffa0\ufff0-\ufffb]|\udb40[\udc00-\uddef]/g;

/** Controls other than tab and newline, the two noncharacters that XML forbids, and halves of surrogate pairs. */
const CONTROL =
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028\u2029\ufffe\uffff]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g;

/** A prefilter: text without any of these needs no cleaning. */
const SUSPICIOUS =
  /[\u0000-\u0008\u000b-\u001f\u007f-\u00a0\u00ad\u0250-\uffff]|<[/a-z!|]|\[\/?INST\]|<<\/?SYS>>/i;

/** Tags that are meaningful to language model hosts, and the role markers of chat templates. */
const MARKUP =
  /<(\/?(?:antml:[a-z_]{1,40}|(?:system|user|assistant|developer)[-_](?:reminder|prompt|message|instructions?)|tool[-_](?:results?|use|calls?|response|output)|function[-_]?(?:calls?|results?)|invoke|system|assistant|human|instructions?|thinking)(?:\s[^<>]{0,200})?\/?)>|<\|([a-z_]{1,40})\|>|<<(\/?SYS)>>|\[(\/?INST)\]/gi;

/**
 * Makes untrusted text safe for a terminal and a language model while keeping it readable. Terminal escapes and
 * invisible characters are removed, control characters become their Unicode pictures (NUL becomes ␀), and tags that a
 * host could mistake for its own (`</system-reminder>`, `<|im_start|>`) get the brackets ‹ ›. Tabs and newlines stay.
 * Idempotent.
 */
export function cleanText(text: string): string {
  if (!SUSPICIOUS.test(text)) return text;
  return text
    .replace(TERMINAL, '')
    .replace(INVISIBLE, '')
    .replace(CONTROL, picture)
    .replace(MARKUP, (tag) => tag.replace(/[<[]/g, '‹').replace(/[>\]]/g, '›'));
}

/** Shows the newlines of cleaned text as `↵`. */
export function foldLines(text: string): string {
  return text.replaceAll('\n', '↵');
}

/** A node, service or file name as it is shown: cleaned, on one line, without tabs, and never reduced to nothing. */
export function cleanName(name: string): string {
  const clean = foldLines(cleanText(name)).replaceAll('\t', picture);
  return clean === '' && name !== '' ? '\ufffd' : clean;
}

function picture(char: string): string {
  const code = char.charCodeAt(0);
  if (code < 0x20) return String.fromCharCode(0x2400 + code);
  if (code === 0x7f) return '␡';
  return code === 0x2028 || code === 0x2029 ? '↵' : '\ufffd';
}
