import { findFiles } from '../logs/files/find-files.ts';
import { readLines } from '../logs/files/read-lines.ts';
import { counted } from '../logs/plural.ts';
import { UserError } from '../logs/user-error.ts';
import type { HistoryEvent } from './operation.ts';
import { parseHistory } from './read/parse-history.ts';

/** A larger history does not fit in the memory of one process. */
const MOST_CHARS = 256 * 1024 * 1024;
const LONGEST_LINE_BYTES = 64 * 1024 * 1024;

export interface HistoryContext {
  baseFolder: string;
  mayRead?: (realPath: string) => boolean;
  signal?: AbortSignal;
  onProgress?: (doneBytes: number, totalBytes: number) => void;
  /** The `performance.now()` value at which the check stops and returns a partial result. */
  deadlineMs?: number;
}

export interface LoadedHistory {
  root?: string;
  file?: string;
  events: HistoryEvent[];
  warnings: string[];
}

/** Loads a history from a file or from the request. Throws a `UserError` if there is none. */
export async function loadHistory(
  { path, history }: { path?: string; history?: unknown },
  context: HistoryContext,
): Promise<LoadedHistory> {
  if ((path === undefined) === (history === undefined)) {
    throw new UserError('Pass either "path" (a history file) or "history" (its text).');
  }
  if (path === undefined) {
    const text = typeof history === 'string' ? history : JSON.stringify(history, null, 0);
    return parseHistory(text);
  }
  const { signal, onProgress } = context;
  const found = await findFiles([path], context);
  const [file, other] = found.files.filter(({ bytes }) => bytes > 0);
  if (file === undefined || other !== undefined) {
    const names = found.files.map(({ name }) => name);
    throw new UserError(
      `${path} contains ${counted(names.length, 'file')}: ${names.slice(0, 8).join(', ')}. Pass the path of one history file.`,
    );
  }
  const lines: string[] = [];
  let chars = 0;
  let done = 0;
  const report = await readLines(
    file,
    (line) => {
      chars += line.length + 1;
      if (chars > MOST_CHARS)
        throw new UserError(
          `${file.name} is larger than ${MOST_CHARS / 2 ** 20} MB. Check a smaller part of it.`,
        );
      lines.push(line);
    },
    {
      maxLineBytes: LONGEST_LINE_BYTES,
      ...(signal && { signal }),
      onBytes: (bytes) => {
        done += bytes;
        onProgress?.(done, file.bytes);
      },
    },
  );
  const { events, warnings } = parseHistory(lines.join('\n'));
  return {
    root: found.root,
    file: file.name,
    events,
    warnings: [...found.warnings, ...report.warnings, ...warnings],
  };
}
