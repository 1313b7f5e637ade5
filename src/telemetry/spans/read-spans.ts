/**
 * Reads the spans of an input, each file once. A file that cannot be used is a warning. A layout is the way in which a
 * file holds its spans (readers/span-layout.ts). Conversations are the transcripts of AI agents and MCP logs.
 */

import { increment, sumBy } from '#common/counting';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { listAndCount } from '#common/shorten';
import type { LogFile } from '#formats/logs/event';
import { findPartialLists } from './agents/langfuse-pages.ts';
import { Conversations } from './agents/read-conversations.ts';
import type { LoadedSpans } from './loaded.ts';
import { type ReadOptions, readJsonSpans, readSpan } from './readers/read-json-spans.ts';
import { detectSpanLayout, type SpanLayout } from './readers/span-layout.ts';
import type { SpanStore } from './span-store.ts';

/** How the spans among the lines of a log may be written. */
const INNER_LAYOUTS = ['printed', 'in-log', 'mcp-log'] as const;
const NAMES_SHOWN = 3;

export class SpanReader {
  readonly #loaded: LoadedSpans;
  readonly #timezone: string | undefined;
  readonly #conversations = new Conversations();
  readonly #paths = new Set<string>();

  constructor(store: SpanStore, timezone: string | undefined) {
    this.#timezone = timezone;
    this.#loaded = { store, spanFiles: [], assembled: [], formats: new Map(), warnings: [], unread: [] };
  }

  /**
   * Reads the files that this reader has not been given before.
   * @returns the files in which it met nothing but exports, as far as the time allowed
   */
  async read(given: readonly LogFile[], context: RunContext): Promise<Set<LogFile>> {
    const { signal, deadlineMs = Infinity, onProgress } = context;
    const files = given.filter(({ path, bytes }) => bytes > 0 && !this.#paths.has(path));
    const totalBytes = sumBy(files, ({ bytes }) => bytes);
    let [doneBytes, isStopped] = [0, false];
    const options = {
      ...(signal && { signal }),
      ...(this.#timezone !== undefined && { timezone: this.#timezone }),
      deadlineMs,
      onBytes: (bytes: number): void => {
        doneBytes = Math.min(totalBytes, doneBytes + bytes);
        onProgress?.(doneBytes, totalBytes);
      },
      // Once true, this stays true, so that `isStopped` says exactly whether a reader was told to stop.
      shouldStop: (): boolean => {
        isStopped ||= performance.now() > deadlineMs;
        return isStopped;
      },
    };
    const clean = new Set<LogFile>();
    for (const file of files) {
      signal?.throwIfAborted();
      this.#paths.add(file.path);
      if (options.shouldStop() || (await this.#readFile(file, options))) clean.add(file);
      if (isStopped) this.#loaded.unread.push(file);
    }
    return clean;
  }

  /** Adds the spans of conversations, which may be spread over several files. */
  finish(): LoadedSpans {
    const loaded = this.#loaded;
    for (const [part, warning] of findPartialLists(loaded.spanFiles)) {
      part.isDamaged = true;
      loaded.warnings.push(`${part.file.name}: ${warning}`);
    }
    const { records, warnings } = this.#conversations.finish();
    loaded.assembled = records;
    loaded.warnings.push(...warnings);
    for (const record of records) {
      const found = readSpan(record);
      if (found !== undefined) loaded.store.add(found.span, record);
    }
    return loaded;
  }

  /** Returns whether the file has nothing but exports. */
  async #readFile(file: LogFile, options: ReadOptions): Promise<boolean> {
    const { store, spanFiles, formats, warnings } = this.#loaded;
    const detected = await detectSpanLayout(file, options.signal);
    const layouts: readonly SpanLayout[] = detected === undefined ? INNER_LAYOUTS : [detected];
    for (const layout of layouts) {
      const report =
        layout === 'transcript' || layout === 'mcp-log'
          ? await this.#conversations.read(file, layout, options)
          : await readJsonSpans(file, layout, store, options);
      warnings.push(...report.warnings);
      for (const [format, spans] of report.formats) increment(formats, format, spans);
      if (report.spans === 0 && detected === undefined && !report.isRead) continue;
      if (report.spans === 0 && !report.isRead) warnings.push(`${file.name}: contains no spans`);
      spanFiles.push({ ...report, file, layout });
      return !report.hasLogs && !report.isDamaged;
    }
    return false;
  }
}

/** What the spans of an input lack, as clauses. */
export function gapsOfSpans({ unread, spanFiles, store }: LoadedSpans): string[] {
  const damaged = spanFiles.filter(({ isDamaged }) => isDamaged).length;
  const names = listAndCount(unread, NAMES_SHOWN, ({ name }) => name);
  return [
    unread.length > 0
      ? `the time budget ran out before the spans of ${names} were read`
      : damaged > 0 && `the spans of ${counted(damaged, 'file')} were not read in full (see warnings)`,
    store.sampling > 1 && `only 1 in ${store.sampling} traces was tested and counted`,
  ].filter((gap) => gap !== false);
}
