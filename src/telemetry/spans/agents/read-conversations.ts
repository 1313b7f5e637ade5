/**
 * Reads the transcripts of AI agents and MCP logs, together called conversations, and turns them into spans. A rollout
 * is a transcript of Codex. A draft is a span whose end may not have been read yet.
 */

import { counted } from '#common/plural';
import { readLines } from '#formats/files/read-lines';
import type { LogFile } from '#formats/logs/event';
import { fileHead } from '#formats/logs/parsers/probe/file-ends';
import type { ReadOptions, SpanFileReport } from '../readers/read-json-spans.ts';
import type { SpanRecord } from '../span.ts';
import { RolloutReader } from './codex-rollouts.ts';
import { type ConversationReader, toRecord } from './conversation.ts';
import { withoutCopies } from './forks.ts';
import { McpLogReader } from './mcp-logs.ts';
import { isRolloutHead } from './transcript-head.ts';
import { TranscriptReader } from './transcripts.ts';

/** The spans of conversations stay in memory until the last file is read. */
const MAX_DRAFTS = 200_000;

/** Builds spans from transcripts and MCP logs, in which one trace may be spread over several files. */
export class Conversations {
  readonly #readers = {
    transcript: new TranscriptReader(),
    rollout: new RolloutReader(),
    'mcp-log': new McpLogReader(),
  };

  async read(file: LogFile, layout: 'transcript' | 'mcp-log', options: ReadOptions): Promise<SpanFileReport> {
    const format = layout === 'transcript' && isRolloutHead(fileHead(file)) ? 'rollout' : layout;
    const reader: ConversationReader = this.#readers[format];
    const before = reader.drafts.length;
    const damaged: number[] = [];
    const isFull = (): boolean => reader.drafts.length >= MAX_DRAFTS;
    const { lines, endsMidLine, isIncomplete, warnings } = await readLines(
      file,
      (text, line) => {
        if (isFull() || options.shouldStop?.() === true) return false;
        if (!reader.add(text, { file: file.name, line })) damaged.push(line);
        return undefined;
      },
      options,
    );
    // The last line may still be being written.
    if (endsMidLine && damaged.at(-1) === lines) damaged.pop();
    if (damaged.length > 0)
      warnings.push(
        `${file.name}: ${counted(damaged.length, 'line is', 'lines are')} not valid JSON (skipped)`,
      );
    if (isFull())
      warnings.push(`${file.name}: not read past ${counted(MAX_DRAFTS, 'step')}; pass fewer sessions`);
    const spans = reader.drafts.length - before;
    return {
      spans,
      formats: new Map(spans > 0 ? [[format, spans]] : []),
      hasSpanLists: true,
      hasLogs: false,
      isRead: layout === 'transcript' || before > 0,
      isDamaged: isIncomplete || damaged.length > 0 || isFull(),
      warnings,
    };
  }

  /** The spans of all files, as OTLP. */
  finish(): { records: SpanRecord[]; warnings: string[] } {
    const readers = Object.entries<ConversationReader>(this.#readers);
    const warnings = readers.flatMap(([, reader]) => reader.finish());
    const records = readers.flatMap(([format, { drafts }]) =>
      withoutCopies(drafts).map((draft) => toRecord(format, draft)),
    );
    return { records, warnings };
  }
}
