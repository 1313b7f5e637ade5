/**
 * Builds spans from the session files of Codex, which it calls rollouts. A file is a trace, with a run of the agent (a
 * turn) for each prompt. An item is one entry of a rollout, such as a message or a tool call. A draft is a span whose
 * end may not have been read yet.
 */

import { asNumber, asString, digestOf, type JsonObject, membersOf, parseJson } from '#common/json';
import {
  abandonCall,
  answerCall,
  type ConversationReader,
  describeRetries,
  isOpen,
  openCall,
  preview,
  type RecordPlace,
  type SpanDraft,
  textOf,
} from './conversation.ts';
import { CACHED_TOKENS, INPUT_TOKENS, OUTPUT_TOKENS } from './step.ts';

const CALLS: ReadonlySet<unknown> = new Set(['function_call', 'custom_tool_call', 'local_shell_call']);
const RESULTS: ReadonlySet<unknown> = new Set(['function_call_output', 'custom_tool_call_output']);
const TOKENS = [
  [INPUT_TOKENS, 'input_tokens'],
  [OUTPUT_TOKENS, 'output_tokens'],
  [CACHED_TOKENS, 'cached_input_tokens'],
] as const;
/** The lines that Codex puts before the output of a command. */
const HEADER = /^(?:Chunk ID|Exit code|Wall time): /;
const EXIT_CODE = /^(?:Exit code:|Process exited with code) (-?\d{1,10})$/m;
const OUTPUT_START = '\nOutput:\n';

export class RolloutReader implements ConversationReader {
  readonly drafts: SpanDraft[] = [];
  #rollout: CodexSession | undefined;
  /** By the id of a session: that of the first session in its line of forks. */
  readonly #ancestors = new Map<string, string>();

  add(text: string, place: RecordPlace): boolean {
    const value = parseJson(text);
    if (value === undefined) return text.trim() === '';
    const record = membersOf(value);
    // Early versions write the items without an envelope.
    const item = membersOf(record.payload ?? record);
    const timeMs = Date.parse(asString(record.timestamp) ?? '');
    if (this.#rollout?.file !== place.file) {
      const id = asString(item.type === undefined ? item.id : item.thread_id) ?? place.file;
      const parent = asString(item.forked_from_id) ?? id;
      const ancestor = this.#ancestors.getOrInsert(id, this.#ancestors.get(parent) ?? parent);
      this.#rollout = new CodexSession(id, ancestor, this.drafts, timeMs, place);
    }
    for (const part of itemsOfEvent(item)) this.#rollout.add(part, timeMs, place);
    return true;
  }

  finish(): string[] {
    return [];
  }
}

/** An event of `codex exec --json` as the items of a rollout. Any other record is an item itself. */
function itemsOfEvent(event: JsonObject): JsonObject[] {
  const { type, usage, error, message } = event;
  if (type === 'turn.started') return [{ type: 'user_message' }];
  if (type === 'turn.failed') return [{ type: 'task_complete', error }];
  if (type === 'turn.completed')
    return [{ type: 'token_count', info: { last_token_usage: usage } }, { type: 'task_complete' }];
  if (type === 'error' && textOf(message).startsWith('Reconnecting'))
    return [{ type: 'stream_error', message }];
  if (type !== 'item.completed') return [event];
  const { id, type: kind, tool, status, aggregated_output, result, ...item } = membersOf(event.item);
  if (status === undefined) return kind === 'agent_message' ? [{ type: 'reasoning' }] : [];
  const output = { content: aggregated_output ?? membersOf(result).content, success: status === 'completed' };
  return [
    { type: 'function_call', name: tool ?? kind, call_id: id, input: item.command ?? item.arguments ?? item },
    { type: 'function_call_output', call_id: id, output },
  ];
}

class CodexSession {
  readonly file: string;
  readonly #id: string;
  readonly #drafts: SpanDraft[];
  readonly #root: SpanDraft;
  /** The calls that wait for a result. */
  readonly #calls = new Map<unknown, SpanDraft>();
  #turn: SpanDraft | undefined;
  /** The latest model call of the turn. */
  #message: SpanDraft | undefined;
  /** Whether the model has been given a prompt or a result since that call. */
  #hasInput = true;
  #model: string | undefined;
  #totalUsage = '';
  #retries = 0;
  #count = 0;
  #place: RecordPlace;
  #timeMs: number;
  /** The time of the latest prompt or result. */
  #inputMs = Number.NaN;

  /** A digest of the last step. Messages have no ids, so each is known by what it says and what it follows. */
  #history: string;

  constructor(id: string, ancestor: string, drafts: SpanDraft[], timeMs: number, place: RecordPlace) {
    this.file = place.file;
    this.#id = id;
    this.#history = ancestor;
    this.#drafts = drafts;
    this.#place = place;
    this.#timeMs = timeMs;
    this.#root = this.#draft('step', 'session', undefined);
  }

  add(item: JsonObject, timeMs: number, place: RecordPlace): void {
    const { type, role } = item;
    this.#place = place;
    this.#timeMs = timeMs;
    if (type === undefined) this.#model = asString(item.model) ?? this.#model;
    else if (type === 'user_message' || (type === 'message' && role === 'user')) this.#addPrompt();
    else if (type === 'reasoning' || (type === 'message' && role === 'assistant')) this.#addOutput(item);
    else if (CALLS.has(type)) this.#addCall(item);
    else if (RESULTS.has(type)) this.#addResult(item);
    else if (type === 'token_count') this.#addUsage(membersOf(item.info));
    else if (type === 'stream_error') this.#addRetry(item);
    else if (type === 'error') this.#run().error = preview(textOf(item.message));
    else if (type === 'task_complete' || type === 'turn_aborted') this.#endTurn(item);
    if (Number.isNaN(timeMs)) return;
    this.#root.endMs = timeMs;
    if (this.#turn && type !== undefined && type !== 'task_started') this.#turn.endMs = timeMs;
  }

  #draft(operation: string, subject: string | undefined, parent: SpanDraft | undefined): SpanDraft {
    const draft: SpanDraft = {
      ...this.#place,
      traceId: this.#id,
      spanId: `${operation}-${++this.#count}`,
      parentSpanId: parent?.spanId,
      operation,
      subject,
      startMs: this.#timeMs,
      endMs: Number.NaN,
      service: 'main',
      attributes: {},
    };
    this.#drafts.push(draft);
    return draft;
  }

  #run(): SpanDraft {
    this.#turn ??= this.#draft('invoke_agent', 'main', this.#root);
    return this.#turn;
  }

  /**
   * Starts a new turn only after a model call and with no tool call open: Codex records each prompt twice, and a prompt
   * may be queued while a call runs.
   */
  #addPrompt(): void {
    if (this.#message && this.#calls.size === 0) this.#leaveTurn();
    this.#run();
    this.#hasInput = true;
    this.#inputMs = this.#timeMs;
  }

  /** The model call that the current item belongs to. */
  #currentMessage(): SpanDraft {
    if (this.#message === undefined || this.#hasInput) {
      this.#message = this.#draft('chat', this.#model, this.#run());
      this.#message.startMs = this.#inputMs || this.#timeMs;
      this.#hasInput = false;
      this.#retries = 0;
    }
    this.#message.endMs = this.#timeMs;
    return this.#message;
  }

  #addOutput(item: JsonObject): void {
    const message = this.#currentMessage();
    message.error = undefined;
    // `codex exec --json` has no times, and numbers the calls of each session from 0.
    if (Number.isNaN(this.#timeMs)) return;
    this.#history = digestOf([item.call_id === undefined && this.#history, item]);
    message.identity = this.#history;
  }

  #addRetry({ message }: JsonObject): void {
    this.#currentMessage().error = describeRetries(preview(textOf(message)), ++this.#retries);
  }

  #addCall(item: JsonObject): void {
    const { name, call_id: id, arguments: given, input, action } = item;
    this.#addOutput(item);
    const call = this.#draft('execute_tool', asString(name) ?? 'shell', this.#run());
    call.attributes = openCall(parseJson(asString(given) ?? '') ?? given ?? input ?? action);
    call.identity = this.#message?.identity && `call ${this.#history}`;
    this.#calls.set(id, call);
  }

  #addResult({ call_id: id, output }: JsonObject): void {
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    this.#hasInput = true;
    this.#inputMs = this.#timeMs;
    if (call === undefined || !isOpen(call)) return;
    const { text, exitCode } = readOutput(textOf(membersOf(output).content ?? output));
    answerCall(call, text, exitCode !== 0 || membersOf(output).success === false, this.#timeMs);
  }

  /**
   * Adds token counts. Codex writes the same count again when only the rate limits change, and such a repeat is
   * skipped.
   */
  #addUsage({ last_token_usage: last, total_token_usage: total }: JsonObject): void {
    const digest = total === undefined ? '' : digestOf(total);
    if (last === undefined || (digest !== '' && digest === this.#totalUsage)) return;
    this.#totalUsage = digest;
    const { attributes } = this.#message ?? this.#currentMessage();
    for (const [name, key] of TOKENS)
      attributes[name] = (asNumber(attributes[name]) ?? 0) + (asNumber(membersOf(last)[key]) ?? 0);
  }

  /** A user's interruption of a turn is not a failure, but the turn's open calls get no result. */
  #endTurn({ error }: JsonObject): void {
    if (this.#turn === undefined) return;
    this.#turn.endMs = this.#timeMs;
    if (error) this.#turn.error ??= preview(textOf(membersOf(error).message ?? error));
    for (const call of this.#calls.values()) abandonCall(call, 'the run went on or ended without it');
    this.#calls.clear();
    this.#leaveTurn();
  }

  #leaveTurn(): void {
    this.#turn = undefined;
    this.#message = undefined;
  }
}

/** The output of a command without its timing, which would hide repeats. The exit code is 0 if none is recorded. */
function readOutput(given: string): { text: string; exitCode: number } {
  const { output, metadata } = membersOf(given.startsWith('{') ? parseJson(given) : undefined);
  const recorded = asNumber(membersOf(metadata).exit_code);
  if (typeof output === 'string' && recorded !== undefined) return { text: output, exitCode: recorded };
  const end = HEADER.test(given) ? given.indexOf(OUTPUT_START) : -1;
  if (end < 0) return { text: given, exitCode: 0 };
  const exitCode = Number(EXIT_CODE.exec(given.slice(0, end))?.[1] ?? 0);
  return { text: given.slice(end + OUTPUT_START.length), exitCode };
}
