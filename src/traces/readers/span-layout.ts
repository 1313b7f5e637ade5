import type { LogFile } from '../../logs/event.ts';
import { readText } from '../../logs/files/read-bytes.ts';
import { JsonCutter } from './json-cutter.ts';
import { isOtlpExport, isSpanDocument, isTimedSpan, unwrapHits } from './json-documents.ts';
import { isObject } from './json-value.ts';

/**
 * Where the spans of a file are: `nested` in lists named `spans`, `bare` as documents or elements of the outermost
 * lists, or `in-log` on some lines of a log. `unknown` is a document that did not end within the probe.
 */
export type SpanLayout = 'nested' | 'bare' | 'in-log' | 'unknown';

/** A file is a log if the documents in this many bytes are something other than spans. */
const HEAD_BYTES = 64 * 1024;
const STEP_BYTES = 4096;
/** A first document that is still open after this many bytes is left to the span reader to judge. */
const MAX_PROBE_BYTES = 1024 * 1024;

/** JSON, or a comment or Markdown fence that may precede it. */
const JSON_START = /^(?:[{[#]|\/\/|```)/;

/**
 * Detects the span layout from the structure of a file's first documents. Returns undefined for a log. OTLP logs
 * and metrics count as `nested`, because a collector writes all signals to one file.
 */
export async function detectSpanLayout(file: LogFile, signal?: AbortSignal): Promise<SpanLayout | undefined> {
  let layout: SpanLayout | undefined;
  let documents = 0;
  let depth = 0;
  const cutter = new JsonCutter(
    {
      element: (value) => {
        if (isObject(value) && isTimedSpan(value)) layout = 'nested';
      },
      open: () => depth++,
      close: (mark, envelope) => {
        depth = mark;
        if (depth > 0 || !isObject(envelope)) return;
        documents += 1;
        if (isOtlpExport(envelope)) layout = 'nested';
        else if (isSpanDocument(envelope)) layout ??= 'bare';
        else if (unwrapHits(envelope).some(isSpanDocument)) layout ??= 'hits' in envelope ? 'nested' : 'bare';
      },
    },
    false,
  );
  const isUndecided = (): boolean => layout === undefined && documents === 0 && cutter.broken === 0;
  let bytes = 0;
  let start = '';
  const probe = (chunk: Buffer): boolean => {
    for (let at = 0; at < chunk.length; at += STEP_BYTES) {
      const piece = chunk.subarray(at, at + STEP_BYTES);
      start ||= piece.toString().trimStart();
      if (start !== '' && !JSON_START.test(start)) return false;
      cutter.push(piece);
      bytes += piece.length;
      if (layout === 'nested' || bytes >= (isUndecided() ? MAX_PROBE_BYTES : HEAD_BYTES)) return false;
    }
    return true;
  };
  await readText(file, probe, signal ? { signal } : {});
  return isUndecided() && depth > 0 ? 'unknown' : layout;
}
