/** Removes color codes and other escapes from a log line before it is parsed. */

const ESCAPE = '\u001b';
const NO_BREAK_SPACE = '\u00a0';
const ESCAPE_IN_JSON = '\\u001b';
/** A console note of Jenkins, a timestamp of Buildkite that is not the line's own, or a color. */
const COLORS = /\u001b\[8mha:[\w+/=]*|(?!^)\u001b_bk;t=\d{1,16}\u0007|\u001b\[[0-9;?]*[A-Za-z]/g;
/** GitLab hides the start and the end of a section behind a carriage return. */
const SECTION_MARKER = /section_(?:start|end):\d{10}:[\w.-]{1,200}(?:\[[\w=,]{1,100}\])?(?:\r|$)/g;
const COLORS_IN_JSON = /(?<!\\)\\u001b\[[0-9;?]*[A-Za-z]/g;
/** `gh` and `cat -v` write the escape character as `^[`. */
const COLORS_WITH_CARET = /\^\[\[[0-9;]{0,40}[mK]/g;

/** rsyslog writes a control character as `#` and three octal digits. */
const OCTAL = '#0';
const COLORS_IN_OCTAL = /#033\[[0-9;?]*[A-Za-z]/g;
/** A tab or line break that text follows directly, or that ends the line. `order #012 paid` has none. */
const SPACE_IN_OCTAL = /#01[125](?=[A-Za-z#{[<]| {2})|(?<=\S)#01[25]$/g;

/**
 * Removes terminal color codes (ECMA-48), also as JSON, `gh` and rsyslog escape them, and what CI services hide in a line.
 * Replaces rsyslog's `#011` and
 * `#012` and the no-break spaces of text copied from a web page with white space. All of these hide word
 * boundaries.
 */
export function stripEscapes(line: string): string {
  let text = line.includes(ESCAPE) ? line.replace(COLORS, '') : line;
  if (text.includes('section_')) text = text.replace(SECTION_MARKER, '');
  if (text.includes(ESCAPE_IN_JSON)) text = text.replace(COLORS_IN_JSON, '');
  if (text.includes('^')) text = text.replace(COLORS_WITH_CARET, '');
  if (text.includes(NO_BREAK_SPACE)) text = text.replaceAll(NO_BREAK_SPACE, ' ');
  if (!text.includes(OCTAL)) return text;
  return text.replace(COLORS_IN_OCTAL, '').replace(SPACE_IN_OCTAL, (code) => (code === '#011' ? '\t' : ' '));
}
