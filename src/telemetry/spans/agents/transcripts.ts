/**
 * Builds spans from the session files of Claude Code and the Agent SDK, and from their `stream-json` output.
 *
 * A session is a trace. A thread is the records of the main agent or of one subagent, which the files call a sidechain.
 * A run is an agent's work on one prompt, and its steps are its model calls and tool calls. A draft is a span whose end
 * may not have been read yet.
 */

import { sumBy } from '#common/counting';
import { asNumber, asString, digestOf, type JsonObject, membersOf, objectsIn, parseJson } from '#common/json';
import { counted } from '#common/plural';
import { type FailedTask, readFailedTask, readRetry } from './claude-notices.ts';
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
import { CACHED_TOKENS, INPUT_TOKENS, OUTPUT_TOKENS, UNNAMED_SUBAGENT } from './step.ts';

const MAIN = 'main';

/** The work of the main agent on one prompt, or that of a subagent. */
interface AgentRun {
  span: SpanDraft;
  steps: SpanDraft[];
  /** The time of the run's latest record. */
  lastMs: number;
  /** The digest of the run's first prompt. */
  prompt: string | undefined;
  isOver: boolean;
  /** The failed attempts at a model call since the last answer. */
  retries?: { count: number; reason: string; startMs: number; place: RecordPlace } | undefined;
}

export class TranscriptReader implements ConversationReader {
  readonly drafts: SpanDraft[] = [];
  readonly #sessions = new Map<string, TranscriptSession>();
  #last = { file: '', id: '' };

  add(text: string, place: RecordPlace): boolean {
    const value = parseJson(text);
    for (const record of objectsIn(Array.isArray(value) ? value : [value])) {
      const known = this.#last.file === place.file ? this.#last.id : place.file;
      const id = asString(record.sessionId ?? record.session_id) ?? known;
      this.#last = { file: place.file, id };
      const session = this.#sessions.getOrInsertComputed(id, () => new TranscriptSession(id, this.drafts));
      session.add(record, place);
    }
    return value !== undefined || text.trim() === '';
  }

  finish(): string[] {
    const sessions = [...this.#sessions.values()];
    const unclaimed = new Set(sessions.flatMap((session) => session.finish().map(({ spanId }) => spanId)));
    // A fork has the calls of its parent, but not their subagents.
    const missing = unclaimed.difference(new Set(this.drafts.map(({ parentSpanId }) => parentSpanId))).size;
    return missing === 0
      ? []
      : [
          `the steps and tokens of ${counted(missing, 'subagent')} are not in the input; add the folder SESSION/subagents to the paths`,
        ];
  }
}

class TranscriptSession {
  readonly #id: string;
  readonly #drafts: SpanDraft[];
  #root: SpanDraft | undefined;
  readonly #runs: AgentRun[] = [];
  /** The latest run of each thread: `main`, an agent's id, or the id of the call that started it. */
  readonly #threads = new Map<string, AgentRun>();
  readonly #threadOfRecord = new Map<unknown, string>();
  /** Messages and calls by id. */
  readonly #steps = new Map<unknown, SpanDraft>();
  /** The calls that start a subagent, by id. */
  readonly #delegations = new Map<unknown, { agent: string; prompt: string; call: SpanDraft }>();
  readonly #callOfAgent = new Map<unknown, unknown>();
  readonly #failedTasks = new Map<
    string,
    FailedTask & { run: AgentRun; timeMs: number; place: RecordPlace }
  >();

  constructor(id: string, drafts: SpanDraft[]) {
    this.#id = id;
    this.#drafts = drafts;
  }

  add(record: JsonObject, place: RecordPlace): void {
    const { type, uuid } = record;
    if (this.#threadOfRecord.has(uuid)) return;
    const thread = this.#threadOf(record);
    if (typeof uuid === 'string') this.#threadOfRecord.set(uuid, thread);
    const { agentId } = membersOf(record.data);
    if (type === 'progress' && agentId) this.#callOfAgent.set(agentId, record.parentToolUseID);
    const timeMs = Date.parse(asString(record.timestamp) ?? '');
    const task = readFailedTask(record);
    if (task && !this.#failedTasks.has(task.id)) {
      const owner = this.#threads.get(thread) ?? this.#startRun(thread, timeMs, place);
      this.#failedTasks.set(task.id, { ...task, run: owner, timeMs, place });
    }
    const reason = readRetry(record);
    if (type !== 'user' && type !== 'assistant' && type !== 'result' && reason === undefined) return;
    const { content } = membersOf(record.message);
    const results = objectsIn(content).filter((block) => block.type === 'tool_result');
    const isPrompt = type === 'user' && results.length === 0 && !record.isMeta && !record.isCompactSummary;
    let run = this.#threads.get(thread);
    if (run === undefined || (thread === MAIN && (run.isOver || (isPrompt && run.steps.length > 0)))) {
      run = this.#startRun(thread, timeMs, place);
      if (isPrompt) run.prompt = digestOf([textOf(content)]);
    }
    if (reason !== undefined)
      run.retries = {
        startMs: run.lastMs,
        place,
        ...run.retries,
        reason,
        count: (run.retries?.count ?? 0) + 1,
      };
    if (type === 'assistant') this.#addMessage(run, record, timeMs, place);
    if (type === 'result') endRun(run, record);
    for (const { tool_use_id: id, content: result, is_error: isError } of results) {
      const call = this.#steps.get(id);
      if (call && isOpen(call)) answerCall(call, result, isError === true, timeMs);
      const { agentId: started } = membersOf(record.toolUseResult ?? record.tool_use_result);
      if (started && !this.#callOfAgent.has(started)) this.#callOfAgent.set(started, id);
    }
    run.lastMs = timeMs;
    run.span.endMs = latest(run.span.endMs, timeMs);
  }

  /** The thread of a record. Early versions give a subagent no id, so the id of its first record stands in. */
  #threadOf({ parent_tool_use_id, isSidechain, agentId, parentUuid, uuid }: JsonObject): string {
    if (isSidechain !== true) return asString(parent_tool_use_id) ?? MAIN;
    const inherited = this.#threadOfRecord.get(parentUuid);
    return asString(agentId) ?? (inherited === MAIN ? undefined : inherited) ?? asString(uuid) ?? 'sidechain';
  }

  #draft(
    parts: Pick<SpanDraft, 'spanId' | 'operation' | 'startMs'> & Partial<SpanDraft>,
    place: RecordPlace,
  ): SpanDraft {
    const draft = { traceId: this.#id, endMs: Number.NaN, service: MAIN, attributes: {}, ...place, ...parts };
    this.#drafts.push(draft);
    return draft;
  }

  #startRun(thread: string, startMs: number, place: RecordPlace): AgentRun {
    this.#root ??= this.#draft({ spanId: 'session', operation: 'step', subject: 'session', startMs }, place);
    const [spanId, subject] =
      thread === MAIN ? [`turn-${this.#runs.length + 1}`, MAIN] : [`agent-${thread}`, UNNAMED_SUBAGENT];
    const span = this.#draft(
      { spanId, parentSpanId: 'session', operation: 'invoke_agent', subject, startMs },
      place,
    );
    const run: AgentRun = { span, steps: [], lastMs: startMs, prompt: undefined, isOver: false };
    this.#runs.push(run);
    this.#threads.set(thread, run);
    return run;
  }

  #addStep(
    run: AgentRun,
    parts: Pick<SpanDraft, 'spanId' | 'operation' | 'startMs'> & Partial<SpanDraft>,
    place: RecordPlace,
  ): SpanDraft {
    const step = this.#draft({ ...parts, parentSpanId: run.span.spanId }, place);
    this.#steps.set(step.spanId, step);
    run.steps.push(step);
    return step;
  }

  /** Each block of a message has a line of its own, which repeats the usage so far. */
  #addMessage(run: AgentRun, record: JsonObject, timeMs: number, place: RecordPlace): void {
    const { id, model, usage, content } = membersOf(record.message);
    const hasFailed = record.isApiErrorMessage === true || typeof record.error === 'string';
    if (model === '<synthetic>' && !hasFailed) return;
    run.retries = undefined;
    // In `stream-json` a retry does not name its subagent, so it was counted for the main agent.
    const main = record.parent_tool_use_id ? this.#threads.get(MAIN) : undefined;
    if (main) main.retries = undefined;
    const spanId = asString(id ?? record.requestId ?? record.uuid) ?? `message-${this.#steps.size}`;
    const subject = hasFailed ? undefined : asString(model);
    const message =
      this.#steps.get(spanId) ??
      this.#addStep(run, { spanId, operation: 'chat', subject, startMs: run.lastMs }, place);
    message.endMs = timeMs;
    message.identity ??= digestOf([spanId, content]);
    if (hasFailed) message.error = preview(textOf(content));
    const count = (key: string): number => asNumber(membersOf(usage)[key]) ?? 0;
    const cached = count('cache_read_input_tokens');
    for (const [key, tokens] of [
      [INPUT_TOKENS, count('input_tokens') + count('cache_creation_input_tokens') + cached],
      [OUTPUT_TOKENS, count('output_tokens')],
      [CACHED_TOKENS, cached],
    ] as const)
      message.attributes[key] = Math.max(tokens, asNumber(message.attributes[key]) ?? 0);
    for (const block of objectsIn(content)) {
      const callId = asString(block.id);
      if (block.type !== 'tool_use' || callId === undefined || this.#steps.has(callId)) continue;
      const parts = {
        operation: 'execute_tool',
        subject: asString(block.name),
        attributes: openCall(block.input),
        identity: digestOf([callId, block.input]),
      };
      const call = this.#addStep(run, { ...parts, spanId: callId, startMs: timeMs }, place);
      const { subagent_type: kind, name, prompt } = membersOf(block.input);
      if (block.name === 'Task' || block.name === 'Agent')
        this.#delegations.set(callId, {
          agent: asString(name ?? kind) ?? UNNAMED_SUBAGENT,
          prompt: digestOf([prompt]),
          call,
        });
    }
  }

  /** Returns the calls of the subagents that finished and left no records. */
  finish(): SpanDraft[] {
    const unclaimed = this.#linkSubagents();
    this.#addFailedTasks();
    const current = new Set(this.#threads.values());
    for (const run of this.#runs) {
      const lastMessage = run.steps.findLastIndex(({ operation }) => operation === 'chat');
      // A run is over only once a later run has steps, since a prompt alone may have been queued while a call ran.
      const isOver = run.isOver || (!current.has(run) && this.#wentOnAfter(run));
      for (const [i, step] of run.steps.entries())
        if (isOpen(step) && (isOver || i < lastMessage))
          abandonCall(step, 'the run went on or ended without it');
      run.span.error ??= (this.#addRetries(run) ?? run.steps[lastMessage])?.error;
      if (this.#root === undefined) continue;
      this.#root.startMs = -latest(-this.#root.startMs, -run.span.startMs);
      this.#root.endMs = latest(this.#root.endMs, run.span.endMs);
    }
    return unclaimed.filter((call) => !isOpen(call) && call.error === undefined);
  }

  /**
   * Adds a failed model call for retries that never got an answer. Retries that got one are part of that model call.
   */
  #addRetries({ retries, span, lastMs: endMs }: AgentRun): SpanDraft | undefined {
    if (retries === undefined) return undefined;
    const { count, reason, startMs, place } = retries;
    const ids = { spanId: `retries-${span.spanId}`, parentSpanId: span.spanId };
    const identity = startMs ? `${startMs} ${endMs} ${reason}` : undefined;
    return this.#draft(
      { ...ids, identity, operation: 'chat', startMs, endMs, error: describeRetries(reason, count) },
      place,
    );
  }

  #addFailedTasks(): void {
    for (const { id, callId, summary, run, timeMs, place } of this.#failedTasks.values()) {
      // A task in the foreground fails its call, which is reported already.
      if (this.#steps.get(callId)?.error !== undefined) continue;
      const ids = { spanId: `task-${id}`, parentSpanId: run.span.spanId };
      const times = { startMs: timeMs, endMs: timeMs };
      this.#draft(
        {
          ...ids,
          ...times,
          identity: digestOf([id, summary]),
          operation: 'step',
          subject: 'a background task',
          error: summary,
        },
        place,
      );
      run.span.endMs = latest(run.span.endMs, timeMs);
    }
  }

  #wentOnAfter(run: AgentRun): boolean {
    return this.#runs.findLast(({ span, steps }) => span.subject === MAIN && steps.length > 0) !== run;
  }

  /**
   * Puts each subagent under the call that names it, or else under a call with its prompt. Returns the calls left over.
   */
  #linkSubagents(): SpanDraft[] {
    const unclaimed = new Map(this.#delegations);
    const link = (run: AgentRun, id: unknown): boolean => {
      const call = this.#steps.get(id);
      if (call === undefined) return false;
      run.span.parentSpanId = call.spanId;
      run.span.subject = this.#delegations.get(id)?.agent ?? run.span.subject;
      // A subagent in the background outlives its call.
      run.isOver ||= call.endMs >= run.span.endMs && call.error !== undefined;
      if (isOpen(call)) {
        call.endMs = run.span.endMs;
        for (const { span } of this.#runs)
          if (span.spanId === call.parentSpanId) span.endMs = latest(span.endMs, call.endMs);
      }
      unclaimed.delete(id);
      return true;
    };
    const unlinked = [...this.#threads].filter(
      ([thread, run]) => thread !== MAIN && !link(run, this.#callOfAgent.get(thread) ?? thread),
    );
    const byPrompt = new Map<string | undefined, unknown[]>();
    for (const [id, { prompt }] of unclaimed) byPrompt.getOrInsert(prompt, []).push(id);
    for (const [, run] of unlinked) link(run, byPrompt.get(run.prompt)?.shift());
    return [...unclaimed.values()].map(({ call }) => call);
  }
}

/**
 * Ends a run. A streamed message reports its output tokens before it is complete, so the run's last message gets the
 * rest of the run's total.
 */
function endRun(run: AgentRun, { subtype, is_error: isError, usage }: JsonObject): void {
  run.isOver = true;
  const reason = asString(subtype) ?? '';
  if (reason.startsWith('error')) run.span.error = reason;
  else if (isError === true) run.span.error = 'the result is an error';
  else run.retries = undefined;
  const tokensOf = ({ attributes }: SpanDraft): number => asNumber(attributes[OUTPUT_TOKENS]) ?? 0;
  const rest = (asNumber(membersOf(usage).output_tokens) ?? 0) - sumBy(run.steps, tokensOf);
  const last = run.steps.findLast(({ operation }) => operation === 'chat');
  if (last && rest > 0) last.attributes[OUTPUT_TOKENS] = tokensOf(last) + rest;
}

/** The greater of two times, either of which may be NaN. */
function latest(a: number, b: number): number {
  return Number.isNaN(a) || b > a ? b : a;
}
