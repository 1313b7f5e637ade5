/**
 * Reads the text logs that have vector clocks into executions. A vector clock has a counter for each host, and shows
 * which events happened before which. An execution is the events of one run of a system. A parser is a regular
 * expression for one event, as the ShiViz viewer uses.
 */

import { counted } from '#common/plural';
import { UserError } from '#common/user-error';
import { readText } from '#formats/files/read-bytes';
import type { LogFile } from '#formats/logs/event';
import { detectSpanLayout } from '../spans/readers/span-layout.ts';
import { type ClockParser, compileParser, parseWithRegex } from './regex-parser.ts';
import { looksLikeClockLog, parseBuiltInFormat, readParserHeader } from './text-formats.ts';
import type { Execution } from './vector-clock.ts';

/** The regular expressions that a caller gave for a log with vector clocks. */
export interface ExecutionFormat {
  readonly parser?: string | undefined;
  readonly execution_delimiter?: string | undefined;
}

/** A parser may match across lines, so a file is held as one text. */
const MAX_TEXT_BYTES = 64 * 1024 * 1024;
const HEAD_BYTES = 64 * 1024;

/** The executions found, and the names of the files that contain them. */
interface LoadedExecutions {
  executions: Execution[];
  files: Set<string>;
  warnings: string[];
}

/**
 * Reads the files with vector clocks. With a `parser`, those are the files that it matches; without one, files in
 * a built-in format or with a parser header. Files without a delimiter are parts of one execution, typically one
 * per host.
 * @throws UserError if the parser is invalid or matches nothing
 */
export async function loadExecutions(
  files: readonly LogFile[],
  given: ExecutionFormat,
  signal?: AbortSignal,
): Promise<LoadedExecutions> {
  const loaded: LoadedExecutions = { executions: [], files: new Set(), warnings: [] };
  const requested =
    given.parser === undefined ? undefined : await compileParser(given.parser, given.execution_delimiter);
  for (const file of files) {
    if (file.bytes === 0) continue;
    const { text: head } = await readStart(file, HEAD_BYTES, signal);
    const headerParser = requested === undefined ? readParserHeader(head) : undefined;
    if (requested === undefined && headerParser === undefined && !looksLikeClockLog(head)) continue;
    const layout = await detectSpanLayout(file, signal);
    // These layouts are exports of spans, which have their own reader.
    if (layout === 'nested' || layout === 'bare') continue;
    const text = await readLimited(file, loaded.warnings, signal);
    const parser =
      requested ??
      (headerParser &&
        (await compileParser(headerParser.parser, given.execution_delimiter ?? headerParser.delimiter)));
    for (const found of parseExecutions(text, parser)) {
      if (found.events.length === 0 && found.unreadable === 0) continue;
      loaded.files.add(file.name);
      if (found.label !== '') loaded.executions.push(found);
      else addEvents(loaded.executions, found);
    }
  }
  if (requested !== undefined && loaded.executions.every(({ events }) => events.length === 0))
    throw new UserError(
      `"parser" matches no event with a clock in ${counted(files.length, 'file')}. It is applied to the entire text: ^ and $ match at line boundaries, and . does not match a newline. The clock group must match JSON such as {"a":1,"b":2}.`,
    );
  return loaded;
}

function parseExecutions(text: string, parser: ClockParser | undefined): Execution[] {
  return parser === undefined ? [parseBuiltInFormat(text)] : parseWithRegex(text, parser);
}

async function readLimited(
  file: LogFile,
  warnings: string[],
  signal: AbortSignal | undefined,
): Promise<string> {
  const { text, isTruncated, problem } = await readStart(file, MAX_TEXT_BYTES, signal);
  if (problem !== undefined) warnings.push(`${file.name}: ${problem}`);
  if (isTruncated) warnings.push(`${file.name}: only its first 64 MiB were read`);
  return text;
}

/** The start of a file as text, with line endings normalized. */
async function readStart(
  file: LogFile,
  maxBytes: number,
  signal: AbortSignal | undefined,
): Promise<{ text: string; isTruncated: boolean; problem: string | undefined }> {
  const parts: Buffer[] = [];
  let bytes = 0;
  const problem = await readText(
    file,
    (chunk) => {
      parts.push(Buffer.from(chunk.subarray(0, maxBytes - bytes)));
      bytes += chunk.length;
      return bytes <= maxBytes;
    },
    signal ? { signal } : {},
  );
  const text = Buffer.concat(parts).toString().replace(/\r\n?/g, '\n');
  return { text, isTruncated: bytes > maxBytes, problem };
}

/** Adds events to the unlabeled execution, which is kept first. */
export function addEvents(executions: Execution[], found: Omit<Execution, 'label'>): void {
  if (found.events.length === 0 && found.unreadable === 0) return;
  const unlabeled = executions[0]?.label === '' ? executions[0] : { label: '', events: [], unreadable: 0 };
  if (unlabeled !== executions[0]) executions.unshift(unlabeled);
  for (const event of found.events) unlabeled.events.push(event);
  unlabeled.unreadable += found.unreadable;
}
