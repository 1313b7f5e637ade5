/**
 * RESP 2 and 3, the protocol of Redis and Valkey. redis-parser is not used: it knows neither RESP 3 nor inline
 * commands, keeps whole values and gives no offsets.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { isSecretName } from '#common/safety/secrets/secret-names';
import type { Message } from './dissector.ts';
import type { Input, Parser, Protocol } from './input.ts';
import { pushMeaning, respDecoder } from './resp-meaning.ts';
import { Unanswered } from './unanswered.ts';
import { joinWords, wordsOf } from './words.ts';

const SECRET_SETTING = /^(?:requirepass|masterauth|primaryauth|auth-pass|sentinel-pass|tls-[a-z-]*-pass)$/i;
/** A reply is masked if one of this many first words of its command names a secret. */
const MAX_KEYS_CHECKED = 20;
const SUBSCRIPTION = /^[ps]?(?:un)?subscribe$/;
const MONITOR_LINE = /^\d+\.\d+ \[/;
/** A client asks what a server supports when it connects, and does without the rest. */
const PROBE = /^(?:HELLO|CLIENT|COMMAND) (?:ERR unknown (?:sub)?command|ERR syntax|NOPROTO|NOAUTH|NOPERM)/i;
/** A client then loads the script, asks another node, or uses the group that exists. */
const RETRY = /^(?:NOSCRIPT|MOVED|ASK|BUSYGROUP) /;

interface Value {
  readonly type: string;
  /** The words of each of its strings and numbers. */
  readonly items: string[];
  hasError: boolean;
}

/** How many arguments of a command come before its credentials. Undefined if it has none. */
function countPublic(name: string, items: readonly string[]): number | undefined {
  const after = (pattern: RegExp): number | undefined =>
    items.findIndex((item) => pattern.test(item)) + 1 || undefined;
  if (name === 'AUTH') return 1;
  if (name === 'HELLO' || name === 'MIGRATE') return after(/^auth2?$/i);
  if (name === 'CONFIG' || name === 'SENTINEL') return after(SECRET_SETTING);
  return name === 'ACL' && items[1]?.toUpperCase() === 'SETUSER' ? 3 : undefined;
}

/** The words of a command, up to its credentials. */
export function commandWords(items: readonly string[]): string {
  const count = countPublic(items[0]?.toUpperCase() ?? '', items) ?? items.length;
  if (count < items.length) return joinWords([...items.slice(0, count), REDACTED]);
  // All that is stored under a secret's name is secret: `SETEX api_key 60 VALUE`.
  return joinWords(
    items.length > 2 && namesSecret(items[1]) ? [...items.slice(0, 2), REDACTED] : withoutSecrets(items),
  );
}

function namesSecret(item: string = ''): boolean {
  return !item.includes(' ') && isSecretName(item);
}

/** The value of a field that is named like a secret is masked: `HSET user:1 password VALUE`. */
function withoutSecrets(items: readonly string[]): string[] {
  return items.map((item, index) => (namesSecret(items[index - 1]) ? REDACTED : item));
}

/** Masks a line of MONITOR, such as `1700000000.1 [0 127.0.0.1:5000] "AUTH" "secret"`. */
function monitorWords(line: string): string {
  const from = line.indexOf('] "') + 3;
  const items = line.slice(from).split('" "');
  const count = countPublic(items[0]?.toUpperCase() ?? '', items) ?? items.length;
  return count < items.length
    ? `${line.slice(0, from)}${items.slice(0, count).join('" "')}" ${REDACTED}`
    : line;
}

function replyWords({ type, items, hasError }: Value, request: Message | undefined): string {
  if (request?.operation === 'CONFIG' && !hasError)
    return joinWords(
      items.map((item, index) => (SECRET_SETTING.test(items[index - 1] ?? '') ? REDACTED : item)),
    );
  const isData = '$*%='.includes(type) && items[0] !== '(nil)';
  if (isData && request?.words.split(' ', MAX_KEYS_CHECKED).some(namesSecret)) return REDACTED;
  const words = joinWords(withoutSecrets(items)) || '(empty)';
  // An error may quote the arguments.
  const quote = hasError && request?.words.endsWith(REDACTED) ? words.search(/['`]/) : -1;
  return quote < 0 ? words : words.slice(0, quote) + REDACTED;
}

function outcomeOf(
  { items: [first = ''], hasError }: Value,
  request: Message | undefined,
): Message['outcome'] {
  if (!hasError || PROBE.test(`${request?.operation} ${first}`)) return undefined;
  return RETRY.test(first) ? 'rejected' : 'failed';
}

/** The length after the type of a line; -1 for a null. */
function lengthIn(line: Buffer): number {
  if (line.length === 3 && line[1] === 0x2d && line[2] === 0x31) return -1;
  let length = line.length > 1 && line.length < 16 ? 0 : Number.NaN;
  for (let index = 1; index < line.length; index++) {
    const digit = (line[index] ?? 0) - 0x30;
    length = digit >= 0 && digit <= 9 ? length * 10 + digit : Number.NaN;
  }
  if (Number.isNaN(length)) throw new Error('Not a length');
  return length;
}

function* readValue(input: Input, value: Value): Parser {
  for (let missing = 1; missing > 0; missing--) {
    const line = yield* input.line();
    const type = String.fromCharCode(line[0] ?? 0);
    let item: string | undefined;
    if ('$=!'.includes(type)) {
      const length = lengthIn(line);
      // With the line end, which is no word. A verbatim string begins with its format, such as `txt:`.
      const bytes = length < 0 ? undefined : yield* input.payload(length + 2);
      if (input.isInMessage) item = bytes ? wordsOf(type === '=' ? bytes.subarray(4) : bytes) : '(nil)';
    } else if ('*~>%|'.includes(type)) {
      const length = lengthIn(line);
      if (length < 0) item = '(nil)';
      else missing += type === '%' || type === '|' ? 2 * length + Number(type === '|') : length;
    } else if ('+-:,(#'.includes(type)) item = wordsOf(line.subarray(1));
    else if (type === '_') item = '(nil)';
    else throw new Error('Not a type of RESP');
    if (item !== undefined && input.isInMessage) value.items.push(item);
    value.hasError ||= type === '-' || type === '!';
  }
}

export function resp(): Protocol {
  const unanswered = new Unanswered<{ message: Message; arguments: number }>();
  /** RESP 2 does not mark pushed messages. Sharded channels are counted apart from the others. */
  const subscribed = { plain: false, sharded: false };
  /** Each channel of a command is confirmed by itself, and only the first confirmation is the reply. */
  let owedConfirmations = 0;
  const decoderOf = respDecoder();
  let isMonitoring = false;
  let replyMode = 'ON';
  /** Until a client sends an array, this may be another protocol of lines with the same commands. */
  let isInlineOnly = true;

  function onCommand(input: Input, { items }: Value): void {
    const operation = items[0]?.toUpperCase();
    if (!operation) return;
    const message = input.emit(commandWords(items), { operation, decode: decoderOf(operation, items) });
    const isSkipped = replyMode === 'SKIP';
    if (isSkipped) replyMode = 'ON';
    const mode =
      operation === 'CLIENT' && /^\w+ reply (on|off|skip)$/i.exec(message.words)?.[1]?.toUpperCase();
    if (mode && (mode === 'ON' || replyMode === 'ON')) replyMode = mode;
    if (operation === 'RESET') replyMode = 'ON';
    if (replyMode === 'ON' && (!isSkipped || mode)) unanswered.add({ message, arguments: items.length - 1 });
  }

  /** The command that a value answers. Undefined if the server sent it by itself. */
  function requestOf({ type, items }: Value): Message | undefined {
    const kind = items[0] ?? '';
    const isPushed = type === '>' || (type === '*' && (subscribed.plain || subscribed.sharded));
    if ((type === '>' || type === '*') && SUBSCRIPTION.test(kind)) {
      const isNext = unanswered.peek()?.message.operation === kind.toUpperCase();
      if (!isPushed && !isNext && owedConfirmations === 0) return unanswered.take()?.message;
      if (type === '*') subscribed[/^s(?:s|un)/.test(kind) ? 'sharded' : 'plain'] = items.at(-1) !== '0';
      const entry = isNext && owedConfirmations === 0 ? unanswered.take() : undefined;
      owedConfirmations = Math.max(0, (entry?.arguments ?? owedConfirmations) - 1);
      return entry?.message;
    }
    return type === '>' || (isPushed && /^[ps]?message$/.test(kind)) ? undefined : unanswered.take()?.message;
  }

  function onValue(input: Input, value: Value): void {
    const [first = ''] = value.items;
    if (isMonitoring && value.type === '+' && MONITOR_LINE.test(first)) {
      input.emit(monitorWords(first));
      return;
    }
    const request = requestOf(value);
    if (request?.operation === 'MONITOR') isMonitoring = true;
    if (request?.operation === 'RESET') isMonitoring = subscribed.plain = subscribed.sharded = false;
    const decode = request ? undefined : pushMeaning;
    input.emit(replyWords(value, request), { request, outcome: outcomeOf(value, request), decode });
  }

  function* read(input: Input, isClient: boolean): Parser {
    for (;;) {
      const type = String.fromCharCode(yield* input.next());
      const value: Value = { type, items: [], hasError: false };
      input.begin(() => (isClient ? onCommand : onValue)(input, value));
      if (isClient && type === '*') isInlineOnly = false;
      if (isClient ? type === '*' : !isInlineOnly || !/[A-Za-z\d{]/.test(type))
        yield* readValue(input, value);
      else if (/[\t\n\r -~]/.test(type))
        for (const word of wordsOf(yield* input.line()).split(' ')) value.items.push(word);
      else throw new Error('Not an inline command');
      input.finish();
    }
  }

  return { client: (input) => read(input, true), server: (input) => read(input, false) };
}
