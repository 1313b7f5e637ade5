/** When the logs of a test begin. */
const BEGIN_MS = Date.parse('2026-11-20T10:00:00.000Z');

/** Milliseconds since the epoch of a second of a test's logs. */
function atSecond(second: number): number {
  return BEGIN_MS + second * 1_000;
}

/** Writes one line: ISO time with milliseconds and `Z`, and the text after the second. */
type Header = (iso: string, text: string) => string;

/**
 * Writes a log. Each line is given as seconds since the beginning, a space and the text; the lines of a block may
 * come in any order.
 */
function writer(header: Header): (...blocks: string[]) => string {
  return (...blocks) => {
    const lines = blocks.flatMap((block) => block.split('\n')).flatMap((line) => parse(line) ?? []);
    lines.sort((a, b) => a.second - b.second);
    return `${lines.map((line) => header(new Date(atSecond(line.shown)).toISOString(), line.text)).join('\n')}\n`;
  };
}

/** Splits a line into its true time, which orders the log, its possibly skewed timestamp, and its text. */
function parse(line: string): { second: number; shown: number; text: string } | undefined {
  const trimmed = line.trim();
  if (trimmed === '') return undefined;
  const [, second, skew, text] = /^([\d.]+)(?:~(-?[\d.]+))? (.*)$/.exec(trimmed) ?? [];
  if (text === undefined) throw new Error(`a line begins with its second: ${trimmed}`);
  return { second: Number(second), shown: Number(second) + Number(skew ?? 0), text };
}

/** Periodic lines. `#` in the text becomes the line's number, except in Redis's warning marker (`S # text`). */
export function every(
  stepS: number,
  fromS: number,
  toS: number,
  text: string | ((n: number) => string),
): string {
  const lines: string[] = [];
  for (let i = 0; fromS + i * stepS < toS - 1e-6; i++) {
    const message = typeof text === 'string' ? text.replace(/(?<!^[A-Z] )#/g, String(i + 1)) : text(i + 1);
    lines.push(`${(fromS + i * stepS).toFixed(3)} ${message}`);
  }
  return lines.join('\n');
}

/** `12.5 error "message" "key":"value"`: a JSON service. */
export const service = (name: string) =>
  writer((iso, text) => {
    const [, level, message, members] = /^(\w+) ("(?:[^"\\]|\\.)*") ?(.*)$/.exec(text) ?? [];
    if (!message) throw new Error(`level, quoted message, members: ${text}`);
    return `{"time":"${iso}","level":"${level}","service":"${name}"${members ? `,${members}` : ''},"msg":${message}}`;
  });
