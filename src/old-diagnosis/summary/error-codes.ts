import type { LogEvent } from '../../logs/event.ts';
import { flattenFields } from '../../logs/fields/attributes.ts';
import { isFrame } from '../../logs/stack-trace.ts';

/** A code after its name: `code=1205`, `"statusCode":503`, `errno 28`, `SQLSTATE[40P01]`, `HTTP 502`, `Error 1213:`. */
const NAMED =
  /\b(?:(?:(?:error|err|exit|status|http|grpc|sql|response|return|result|upstream)[_-]?){0,2}(?:code|status|errno)|sql_?state|rc|http|error(?= \d{1,5}(?:[:)]| \()))[\\"' :=([]{1,6}(0x[\da-f]{1,8}|-?[a-z\d]{0,7}\d)(?![\w%]|[.:/-]\d)/gi;
/** A symbolic code: `"code":"ECONNRESET"`, `ORA-00060`, or another vendor's if it introduces a message. */
const SYMBOLIC =
  /\b(?:err(?:or)?_?)?[cC]ode[\\"]{0,2}[:=][\\" ]{0,3}([A-Z][A-Za-z_]{2,40})\b|\b(ORA-\d{5}|[A-Z]{2,5}-\d{4,5}(?=: ))/g;
const MAX_CHARS = 8_000;
const MAX_CODES = 3;

/** The status and error codes in a text, sorted and separated by commas. */
export function codesInText(text: string): string {
  const head = text.slice(0, MAX_CHARS);
  const codes: string[] = [];
  for (const pattern of [NAMED, SYMBOLIC])
    for (let match = pattern.exec(head); match !== null; match = pattern.exec(head))
      codes.push(match[1] ?? match[2] ?? '');
  return codes.length < 2 ? (codes[0] ?? '') : [...new Set(codes)].sort().slice(0, MAX_CODES).join();
}

/** The codes in the message, the fields and the further lines of a record. */
export function codesInRecord(event: LogEvent): string {
  const fields = flattenFields(event.fields).map(({ key, value }) =>
    typeof value === 'object' ? '' : `${key}=${value}`,
  );
  const lines = (event.own ?? event).rest?.filter((line) => !isFrame(line)) ?? [];
  return codesInText([event.message, ...fields, ...lines].join('\n'));
}
