/**
 * Parses lines of JSON into records. A line may hold one record, or many as in the export of a log service.
 * An envelope is what another program puts around a log line, such as Docker's `{"log": ...}`.
 */

import { isObject, membersOf } from '#common/json';
import { splitObjects } from '../../json/locate.ts';
import type { LogEvent } from '../event.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import {
  type DocumentEntry,
  decodeJournalMessage,
  entriesOfArray,
  entriesOfObject,
} from './json/document.ts';
import { recordOfObject } from './json/envelopes.ts';
import { findMembers } from './json/members.ts';
import { skipOtherExport } from './json/otlp.ts';
import { parseJsonLine, parseLooseJson, parseTruncatedJson } from './json/parse.ts';
import { recordOfMembers } from './json/record.ts';

/**
 * Reads a JSON object or an array of objects. Truncated, concatenated or loose JSON is accepted if it has a
 * time.
 */
function readJson(text: string, context: FormatContext): ReadResult {
  if (context.json !== undefined && (text === '[]' || text === '[ ]')) return [];
  if (text[0] !== '{' && !/^\[(?:\{|[[ ]{1,4}[{"])/.test(text)) return undefined;
  if (context.depth === 0 && skipOtherExport(text, context)) return [];
  const value = parseJsonLine(text, context);
  if (Array.isArray(value)) {
    const entries = entriesOfArray(value, text, context);
    return entries.length === 0 ? undefined : entries.map(readEntry);
  }
  if (isObject(value)) {
    if (decodeJournalMessage(value))
      return [{ ...recordOfObject(value, text, context), raw: JSON.stringify(value) }];
    const members = findMembers(value);
    // What a program logs inside an envelope is one record, whatever lists it has.
    const entries = context.depth > 0 ? undefined : entriesOfObject(value, members, text, context);
    return entries?.map(readEntry) ?? recordOfObject(value, text, context, members);
  }
  if (value !== undefined) return undefined;
  return (
    readExports(text, context) ??
    timedRecord(parseTruncatedJson(text), text, context) ??
    readConcatenated(text, context) ??
    timedRecord(parseLooseJson(text, context), text, context)
  );
}

/** A record that shares its line with others has only its own part of it as `raw`. */
function readEntry({ text, read }: DocumentEntry): LogEvent {
  const record = read();
  record.raw = text;
  return record;
}

/** Reads exports that a delivery stream wrote one after another. A part that is no export stays one record. */
function readExports(text: string, context: FormatContext): LogEvent[] | undefined {
  if (context.depth > 0 || !text.startsWith('{')) return undefined;
  const parts = splitObjects(text).map((part) => {
    const value = membersOf(parseJsonLine(part, context));
    return { part, value, entries: entriesOfObject(value, findMembers(value), part, context) };
  });
  if (parts.length < 2 || !parts.some(({ entries }) => entries)) return undefined;
  return parts.flatMap(
    ({ part, value, entries }) =>
      entries?.map(readEntry) ?? { ...recordOfObject(value, part, context), raw: part },
  );
}

function timedRecord(value: unknown, text: string, context: FormatContext): LogEvent | undefined {
  const record = isObject(value) ? recordOfMembers(value, text, context) : undefined;
  return record?.timeMs === undefined ? undefined : record;
}

/**
 * Reads records with no line break between them. Concurrent threads write such lines, and so does a restart
 * after a crash in the middle of a record. Each record starts with the line's first key.
 */
function readConcatenated(text: string, context: FormatContext): LogEvent[] | undefined {
  const opening = /^\{"[^"]{1,40}":/.exec(text)?.[0];
  if (opening === undefined) return undefined;
  const records = text
    .split(opening)
    .slice(1)
    .flatMap((rest) => {
      const raw = opening + rest;
      const record = timedRecord(parseJsonLine(raw, context) ?? parseTruncatedJson(raw), raw, context);
      if (record !== undefined) record.raw = raw;
      return record ?? [];
    });
  return records.length > 0 ? records : undefined;
}

/** One JSON value per line. `json/keys.ts` lists the field names, and `json/envelopes.ts` the wrappers. */
export const jsonLinesFormat: LogFormat = {
  name: 'json',
  parse: readJson,
  samples: [
    {
      text: '{"ts":1705314645.123,"level":"error","host":"db-1","msg":"boom"}',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'db-1',
      message: 'boom',
    },
    {
      text: '{"log":"listening\\n","stream":"stdout","time":"2024-01-15T10:30:45.123Z"}',
      time: '2024-01-15T10:30:45.123Z',
      message: 'listening',
    },
  ],
};
