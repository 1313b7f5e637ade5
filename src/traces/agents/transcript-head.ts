import { asString, isObject, type JsonObject, membersOf, parseJson } from '../../common/json.ts';

const MARKER = /"(?:sessionId|session_id|leafUuid|parentUuid|file-history-snapshot)"/;
/** The start of a record that is too long for the head, or of a list of records. */
const RECORD_START =
  /^\s{0,8}(?:\[\s{0,8})?\{\s{0,8}(?:"parentUuid": ?(?:null|"[\w-]{1,40}"),\s{0,8}"(?:isSidechain|logicalParentUuid)"|"type": ?"(?:queue-operation|file-history-snapshot)"|"type": ?"system",\s{0,8}"subtype": ?"(?:init|hook_started)")/;

/** Whether a text is the start of a transcript of Claude Code or the Agent SDK. */
export function isTranscriptHead(head: string): boolean {
  if (!MARKER.test(head)) return false;
  const lines = head.split('\n').filter((line) => line.trim() !== '');
  const records = lines.map((line) => membersOf(parseJson(line)));
  const isStart = (line: string, i: number): boolean => RECORD_START.test(line) || isRecord(records[i] ?? {});
  // A log may quote a few records, and a transcript may have a few lines of standard error.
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
