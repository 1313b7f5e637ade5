// Checks the quotes and the counts of words in answers against the files, with none of the product's parsers.
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

export type Logs = ReadonlyMap<string, readonly string[]>;

export interface Quote {
  text: string;
  /** Without a place, any line may have it. */
  file?: string;
  line?: number;
}

/** A record has no more lines than this. */
const RECORD_LINES = 400;
const GAP = /…|"?\[REDACTED\]"?/;
const NEXT_LINE = / \| | <- |↵/;
const SOURCE = / at [\w$-]+\.[a-z]+:\d+(?=$| \| | <- )/;
const STRUCTURED = /\{\s?"|\\"|(?:^| )(?:msg|message|level)=/;
const MEMBER = /(?:^| )(?:[^\s="]*\.)?([^\s=".]+)=/;

export function readLogs(folder: string): Logs {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  return new Map(
    files.map(({ parentPath, name }) => [
      relative(folder, join(parentPath, name)),
      readFileSync(join(parentPath, name), 'utf8').split('\n').map(stripVTControlCharacters),
    ]),
  );
}

function standInOrder(pieces: readonly string[], line: string): boolean {
  let at = 0;
  return pieces.every((piece) => {
    const found = line.indexOf(piece.trim(), at);
    at = found + piece.trim().length;
    return found >= 0;
  });
}

const decoded = (text: string): string =>
  text
    .replace(/\\u([\da-f]{4})/gi, (_, code) => String.fromCharCode(Number.parseInt(code, 16)))
    .replace(/\\+[nrt]|[\\"↵\s]/g, '');

/** A structured line is shown as its message and `key=value`, so each of those is a piece of its own. */
function standsIn(text: string, line: string): boolean {
  if (standInOrder(text.split(GAP), line)) return true;
  const parts = STRUCTURED.test(line) ? text.replace(/ [^\s=]*…$/, '').split(MEMBER) : [];
  return parts.length > 0 && parts.every((part) => standInOrder(part.split(GAP).map(decoded), decoded(line)));
}

/** Whether the lines of a quote stand in the cited record, in their order. */
export function isVerbatim({ text, file, line }: Quote, logs: Logs): boolean {
  const parts = text.replace(SOURCE, '').split(NEXT_LINE);
  const startsAt = (lines: readonly string[], first: number): boolean => {
    const record = lines.slice(first, first + RECORD_LINES);
    let at = 0;
    // Python prints a cause above its exception, and `<-` puts it last.
    const isPython = record.some((one) => one.includes('Traceback (most recent'));
    return parts.every((part) => {
      at = record.findIndex((one, i) => (isPython || i >= at) && standsIn(part, one));
      return at >= 0;
    });
  };
  if (file === undefined || line === undefined)
    return logs
      .values()
      .some((lines) => lines.some((one, i) => standsIn(parts[0], one) && startsAt(lines, i)));
  const lines = logs.get(file) ?? [];
  // The cited line may be a further one that states the failure, or a header that has the message below it.
  const first = lines
    .slice(0, line + 1)
    .findLastIndex((one, i) => standsIn(parts[0], one) && startsAt(lines, i));
  return first >= line - 1 || (first >= 0 && parts.some((part) => standsIn(part, lines[line - 1])));
}

/** The text of every object in an answer that cites a line. */
export function citedTexts(value: unknown): Quote[] {
  if (typeof value !== 'object' || value === null) return [];
  const { text, file, line } = value as Quote;
  // The text of a fact is a sentence, which has its quotes in quotation marks.
  const own = typeof text === 'string' && file && line && !('topic' in value) ? [{ text, file, line }] : [];
  return [...own, ...Object.values(value).flatMap(citedTexts)];
}

const IN_SENTENCE =
  /\b(?:logged|sent|has|like|with|printing|first:|line:|before:|output:|failed:) "(.+?)"(?=$|[.;,)]| \(| from | at | \d+ times| {2})/gm;

/** The quotes in quotation marks. */
export function sentenceQuotes(text: string): Quote[] {
  return Array.from(text.matchAll(IN_SENTENCE), ([, quote]) => ({ text: quote }));
}

const RECORD_SECTION =
  /^(?:All lines|Errors and warn|Before the|Just before|Last lines|Other changes|Background|Named in)/;
const NOTE =
  / \((?:others have .*|another has ".*"|and [\d,]+ (?:similar|more start-up) .*|[^()]+ (?:is|are) [^\s()]+|[^()]+ [\d,]+x(?: (?:from|at) [\d :-]+)?|[^()]+: [^()]+ in [\d,]+(?: (?:from|at) [\d :-]+)?)\)$/;
const HEAD =
  /^(?:(?:[\d:. -]+|none (?:after|between) .*? before|-[\d.]+ \w+|at the onset|before each .*?|[\d,]+x|\(.*?\)|warn|error|fatal)(?: .*?)??): (?:median of .*? in: )?/;

/** The rows of a page that quote a record, each with the notes after its quote. */
export function recordRows(page: string): (Required<Quote> & { notes: string })[] {
  let isInSection = false;
  return page.split('\n').flatMap((row) => {
    const [, body, file, line] = /^(.*) {2}(\S+):(\d+)$/.exec(row) ?? [];
    if (body === undefined && !row.startsWith('"')) isInSection = RECORD_SECTION.test(row);
    if (body === undefined || !isInSection) return [];
    const noted = body.replace(HEAD, '');
    let text = noted;
    while (NOTE.test(text)) text = text.replace(NOTE, '');
    return { text, file, line: Number(line), notes: noted.slice(text.length) };
  });
}

/** What `grep -c` gives over all files. */
export function grepCount(pattern: RegExp, logs: Logs): number {
  return [...logs.values()].flat().filter((line) => pattern.test(line)).length;
}
