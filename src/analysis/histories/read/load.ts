/**
 * Loads a history from a file or from the request, and pairs its events (invocations and completions) into
 * operations. A process is one client. The nemesis is the process with which Jepsen injects faults.
 */
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { UserError } from '#common/user-error';
import { readLines } from '#formats/files/read-lines';
import { findFiles } from '#formats/logs/find-files';
import type { HistoryArguments } from '../arguments.ts';
import type { ClientOperation, HistoryEvent } from '../operation.ts';
import { type HistoryValue, isList } from '../value.ts';
import { parseHistory } from './parse.ts';

/** A larger history does not fit in the memory of one process. */
const MAX_CHARS = 256 * 1024 * 1024;
const MAX_LINE_BYTES = 64 * 1024 * 1024;

interface LoadedHistory {
  root?: string;
  file?: string;
  events: HistoryEvent[];
  warnings: string[];
}

/** Loads a history from a file or from the request. Throws a `UserError` if there is none. */
export async function loadHistory(
  { path, history }: Pick<HistoryArguments, 'path' | 'history'>,
  context: RunContext,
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
      if (chars > MAX_CHARS)
        throw new UserError(
          `${file.name} is larger than ${MAX_CHARS / 2 ** 20} MB. Check a smaller part of it.`,
        );
      lines.push(line);
    },
    {
      maxLineBytes: MAX_LINE_BYTES,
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

/**
 * Pairs each completion with an open invocation of its process, the first matching one if there are several. An
 * invocation without a completion has an unknown outcome. A completion without an invocation still counts.
 * Jepsen's nemesis is skipped, as is any named process in a history with numbered clients.
 */
export function pairEvents(events: readonly HistoryEvent[]): ClientOperation[] {
  const numbered = events.some(({ process }) => isNumber(process));
  const open = new Map<string, ClientOperation[]>();
  const operations: ClientOperation[] = [];
  for (const [position, event] of events.entries()) {
    const { process, type, f, key, value, line } = event;
    if (process === 'nemesis' || (numbered && !isNumber(process) && process !== 'nil')) continue;
    const pending = open.getOrInsert(process, []);
    if (type === 'invoke') {
      const operation: ClientOperation = {
        process,
        f,
        ...(key !== undefined && { key }),
        input: value,
        output: value,
        outcome: 'info',
        calledAt: position,
        endedAt: Number.POSITIVE_INFINITY,
        invoked: true,
        line,
      };
      operations.push(operation);
      pending.push(operation);
      continue;
    }
    const begun =
      pending.length > 1
        ? (pending.find((operation) => matchesInvocation(operation, event)) ?? pending[0])
        : pending[0];
    if (begun === undefined) {
      const ended = { process, f, ...(key !== undefined && { key }), input: value, output: value };
      operations.push({
        ...ended,
        outcome: type,
        calledAt: position,
        endedAt: position,
        invoked: false,
        line,
      });
      continue;
    }
    pending.splice(pending.indexOf(begun), 1);
    begun.outcome = type;
    begun.endLine = line;
    if (type !== 'info') begun.endedAt = position;
    if (type === 'ok') begun.output = value;
  }
  return operations;
}

function isNumber(process: string): boolean {
  return /^\d+$/.test(process);
}

/** Whether a completion has the function and the known arguments of an invocation. */
function matchesInvocation({ f, input }: ClientOperation, end: HistoryEvent): boolean {
  return f === end.f && matchesArguments(input, end.value);
}

function matchesArguments(input: HistoryValue, output: HistoryValue): boolean {
  if (input === null) return true;
  if (isList(input)) {
    return (
      isList(output) &&
      input.length === output.length &&
      input.every((item, i) => matchesArguments(item, output[i] ?? null))
    );
  }
  return typeof input === 'object' || input === output;
}
