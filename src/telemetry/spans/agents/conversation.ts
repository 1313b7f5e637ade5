/**
 * What the readers of AI agents' transcripts and of MCP logs share. A conversation is either kind of file. The readers
 * pair requests with results that come lines or files later, and so build each span as a draft first.
 */

import { asString, digestOf, type JsonObject, objectsIn } from '#common/json';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import type { SpanRecord } from '../span.ts';
import { CALL_DIGEST, CALL_STATE, type StepParts, stepToOtlp } from './step.ts';

export type RecordPlace = Pick<SpanRecord, 'file' | 'line'>;

/** A span whose end may not have been read yet. */
export interface SpanDraft extends StepParts, RecordPlace {
  spanId: string;
  attributes: JsonObject;
  /** Equal for a step and its copy in a forked session. Undefined for sessions and runs. */
  identity?: string | undefined;
}

/** Collects the lines of all files of one format. */
export interface ConversationReader {
  readonly drafts: readonly SpanDraft[];
  /** Returns false for a damaged line. */
  add(text: string, place: RecordPlace): boolean;
  /** Completes the drafts after the last file, and returns warnings. */
  finish(): string[];
}

const PREVIEW_CHARS = 200;

/** The text of a message or a result, which is a string or a list of blocks. */
export function textOf(content: unknown): string {
  return (
    asString(content) ??
    objectsIn(content)
      .flatMap(({ text }) => asString(text) ?? [])
      .join('\n')
  );
}

/**
 * The masked start of a text, as a copy that does not keep the whole text in memory. Twenty times the final length is
 * read, since collapsing whitespace and masking shorten the text.
 */
export function preview(text: string): string {
  return Buffer.from(
    quoteLine(text.slice(0, 20 * PREVIEW_CHARS).replace(/\s+/g, ' '), PREVIEW_CHARS),
  ).toString();
}

/** The attributes of a call that has no result yet. An input that is not recorded cannot be compared. */
export function openCall(input: unknown): JsonObject {
  if (input === undefined) return { [CALL_STATE]: 'pending' };
  return {
    [CALL_STATE]: 'pending',
    [CALL_DIGEST]: digestOf([input]),
    'gen_ai.tool.call.arguments': preview(JSON.stringify(input)),
  };
}

export function isOpen({ attributes }: SpanDraft): boolean {
  return attributes[CALL_STATE] === 'pending';
}

/** Records the result of a call. */
export function answerCall(call: SpanDraft, content: unknown, isError: boolean, endMs: number): void {
  const { attributes } = call;
  const text = preview(textOf(content));
  attributes[CALL_STATE] = undefined;
  attributes[CALL_DIGEST] &&= digestOf([attributes[CALL_DIGEST], content]);
  call.endMs = endMs;
  if (isError) call.error = text;
  else attributes['gen_ai.tool.call.result'] = text;
}

/** Records that an open call will get no result. */
export function abandonCall(call: SpanDraft, reason: string): void {
  call.attributes[CALL_STATE] = 'unanswered';
  call.error = reason;
}

/** The error of a model call that was retried and never answered. */
export function describeRetries(reason: string, attempts: number): string {
  return `${counted(attempts, 'attempt')} without an answer: ${reason}`;
}

export function toRecord(format: string, draft: SpanDraft): SpanRecord {
  return { file: draft.file, line: draft.line, value: stepToOtlp(format, draft) };
}
