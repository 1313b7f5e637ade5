/**
 * Recognizes the transcripts of AI agents by the first bytes of a file, its head. A rollout is a transcript of Codex.
 */

import { asString, isObject, type JsonObject, membersOf, parseJson } from '#common/json';

const MARKER = /"(?:sessionId|session_id|leafUuid|parentUuid|file-history-snapshot)"/;
/** The start of a record that is too long for the head, or of a list of records. */
const RECORD_START =
  /^\s{0,8}(?:\[\s{0,8})?\{\s{0,8}(?:"parentUuid": ?(?:null|"[\w-]{1,40}"),\s{0,8}"(?:isSidechain|logicalParentUuid)"|"type": ?"(?:queue-operation|file-history-snapshot)"|"type": ?"system",\s{0,8}"subtype": ?"(?:init|hook_started)")/;

const ROLLOUT_LINE =
  /^\s{0,8}\{"timestamp": ?"[^"]{1,40}", ?(?:"\w{1,20}": ?\d{1,20}, ?)?"type": ?"(?:session_meta|response_item|event_msg|turn_context|compacted)", ?"payload"/;
/** Early versions write a header, and then items without an envelope. */
const EARLY_HEADER = /^\{"id":"[\da-f-]{36}","timestamp":"[^"]{1,40}","instructions"/;
const EARLY_ITEM = /^\{"(?:record_type":"state|type":"(?:message|function_call))"/m;

const EXEC_START = /^\{"type": ?"thread\.started", ?"thread_id"/m;

/** Whether a text is the start of a rollout of Codex, or of the events of `codex exec`. Its first line may be longer than the text. */
export function isRolloutHead(head: string): boolean {
  if (ROLLOUT_LINE.test(head) || EXEC_START.test(head) || (EARLY_HEADER.test(head) && EARLY_ITEM.test(head)))
    return true;
  if (!head.includes('"session_meta"')) return false;
  const { type, payload } = membersOf(parseJson(head.split('\n', 1)[0] ?? ''));
  return type === 'session_meta' && isObject(payload);
}

/** Whether a text is the start of a transcript of Claude Code, the Agent SDK or Codex. */
export function isTranscriptHead(head: string): boolean {
  if (isRolloutHead(head)) return true;
  if (!MARKER.test(head)) return false;
  const lines = head.split('\n').filter((line) => line.trim() !== '');
  const records = lines.map((line) => membersOf(parseJson(line)));
  const isStart = (line: string, i: number): boolean => RECORD_START.test(line) || isRecord(records[i] ?? {});
  // At least half of the lines must be records with a `type`. A log may quote a few records, and a transcript may have
  // a few lines of standard error.
  const typed = lines.filter((line, i) => 'type' in (records[i] ?? {}) || RECORD_START.test(line));
  return lines.some(isStart) && 2 * typed.length >= lines.length;
}

function isRecord(record: JsonObject): boolean {
  const { type, message } = record;
  if (type === 'summary') return 'leafUuid' in record;
  if (type === 'result') return 'session_id' in record && 'num_turns' in record;
  const hasId = asString(record.sessionId ?? record.session_id) !== undefined || 'parentUuid' in record;
  return hasId && (type === 'user' || type === 'assistant') && isObject(message) && 'content' in message;
}
