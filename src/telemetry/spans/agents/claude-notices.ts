/** What Claude Code itself records in a transcript about retried requests and background tasks. */

import { asString, isObject, type JsonObject, membersOf } from '#common/json';
import { preview, textOf } from './conversation.ts';

const MAX_NESTING = 5;

/** Why a request to the model is retried. Undefined for any other record. */
export function readRetry(record: JsonObject): string | undefined {
  const { type, subtype, error } = record;
  if (type !== 'system' || (subtype !== 'api_error' && subtype !== 'api_retry')) return undefined;
  const status = asString(record.error_status ?? membersOf(error).status);
  let reason = asString(error);
  // The client's error wraps the error of the API or the socket. The innermost one is the most specific.
  for (let inner = error ?? record.cause, depth = 0; isObject(inner) && depth < MAX_NESTING; depth++) {
    reason = asString(inner.message ?? inner.code) ?? reason;
    inner = inner.error ?? inner.cause;
  }
  return preview([status && `HTTP ${status}`, reason].filter(Boolean).join(' ') || 'no reason recorded');
}

export interface FailedTask {
  id: string;
  /** The id of the tool call that started the task. */
  callId: unknown;
  summary: string;
}

/**
 * The background task that a record reports as failed. `stream-json` has a record for it, and a session file has the
 * message that tells the model. The same text in a tool's result is only something that the agent read.
 */
export function readFailedTask(record: JsonObject): FailedTask | undefined {
  const isRecord = record.type === 'system' && record.subtype === 'task_notification';
  const { status, task_id, tool_use_id, summary } = isRecord ? record : readNotification(record);
  if (status !== 'failed') return undefined;
  return { id: asString(task_id) ?? '', callId: tool_use_id, summary: preview(asString(summary) ?? '') };
}

function readNotification({ type, message, attachment, content }: JsonObject): JsonObject {
  const queued = type === 'queue-operation' ? content : membersOf(attachment).prompt;
  const text = textOf(type === 'user' ? membersOf(message).content : queued);
  if (!text.startsWith('<task-notification>')) return {};
  const tag = (name: string): string | undefined => text.split(`<${name}>`, 2)[1]?.split(`</${name}>`, 1)[0];
  return {
    status: tag('status'),
    task_id: tag('task-id'),
    tool_use_id: tag('tool-use-id'),
    summary: tag('summary'),
  };
}
