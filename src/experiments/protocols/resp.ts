/**
 * Parses RESP 2 and 3, the protocol of Redis and Valkey, into messages with a line of text ("words") each. Replies
 * are paired with commands in order, apart from pushes, which a server sends by itself. An inline command is a plain
 * line instead of an array. redis-parser is not used: it knows neither RESP 3 nor inline commands, keeps whole
 * values and gives no offsets.
 */

import { LRUCache } from 'lru-cache';
import type { Message } from './dissector.ts';
import { type Input, LINE_FEED, type Parser, type Protocol } from './input.ts';
import { monitorMeaning, pushMeaning, respDecoder } from './resp-meaning.ts';
import { type Phase, phaseAfter, readSnapshot } from './resp-replication.ts';
import { noteScript } from './resp-scripts.ts';
import { waitOf } from './resp-waits.ts';
import { maskCommand, monitorWords, pushWords, replyWords, type Secrecy, type Value } from './resp-words.ts';
import { Unanswered } from './unanswered.ts';
import { joinWords, wordsOf } from './words.ts';

const SUBSCRIPTION = /^[ps]?(?:un)?subscribe$/;
const MONITOR_LINE = /^\d+\.\d+ \[/;
/** Errors that are no failure: a client asks what a server supports when it connects, and does without the rest. */
const PROBE = /^(?:HELLO|CLIENT|COMMAND) (?:ERR unknown (?:sub)?command|ERR syntax|NOPROTO|NOAUTH|NOPERM)/i;
/**
 * Errors that count as rejections, since a client then loads the script, asks another node, or uses the group that
 * exists.
 */
const RETRY = /^(?:NOSCRIPT|MOVED|ASK|BUSYGROUP) /;
/** Another client has ended the wait of this one, on purpose. */
const UNBLOCKED = 'UNBLOCKED client unblocked via CLIENT UNBLOCK';
const INLINE_ARGUMENT = /"([^"]*)"?|'([^']*)'?|[^ ]+/g;
/**
 * How many commands of a transaction are tracked one by one. The replies in a longer transaction are masked all or
 * none.
 */
const MAX_QUEUED = 1_000;
/** The hashes of loaded scripts that name a secret. Any connection may call them. */
const secretScripts = new LRUCache<string, true>({ max: 1_000 });

interface Command {
  readonly message: Message;
  readonly arguments: number;
  readonly secrecy: Secrecy;
}

function outcomeOf(
  { items: [first = ''], hasError }: Value,
  request: Message | undefined,
): Message['outcome'] {
  if (!hasError || first === UNBLOCKED || PROBE.test(`${request?.operation} ${first}`)) return undefined;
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

/** Whether a command goes on with the source of a script. */
function isBeforeScript(items: readonly string[]): boolean {
  return items.length <= 2 && /^(?:eval(?:_ro)?|script load)$/i.test(items.join(' '));
}

function* readValue(input: Input, value: Value): Parser {
  /** The elements of the outermost aggregate that have not begun. */
  let elements: number | undefined;
  for (let missing = 1; missing > 0; missing--) {
    const line = yield* input.line();
    const type = String.fromCharCode(line[0] ?? 0);
    if (missing === elements) {
      elements--;
      if (input.isInMessage) value.elements.push({ type, from: value.items.length });
    }
    let item: string | undefined;
    if ('$=!'.includes(type)) {
      const length = lengthIn(line);
      // With the line end, which is no word. A verbatim string begins with its format, such as `txt:`.
      const bytes = length < 0 ? undefined : yield* input.payload(length + 2);
      if (bytes && isBeforeScript(value.items)) value.script = noteScript(bytes.subarray(0, length));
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
    elements ??= missing - 1;
  }
}

export function resp(): Protocol {
  const unanswered = new Unanswered<Command>();
  /**
   * Whether the client has subscriptions, since RESP 2 does not mark pushed messages. Sharded channels are counted
   * apart.
   */
  const subscribed = { plain: false, sharded: false };
  /** Each channel of a command is confirmed by itself, and only the first confirmation is the reply. */
  let owedConfirmations = 0;
  const decoderOf = respDecoder();
  let isMonitoring = false;
  let replyMode = 'ON';
  /** Until a client sends an array, this may be another protocol of lines with the same commands. */
  let isInlineOnly = true;
  /** Since `MULTI`, which of the queued commands name a secret. */
  let transaction: { isSecret: boolean; elements: string } | undefined;
  let hasSecrets = false;
  /** The number of unanswered commands that block, or wait behind one that does. */
  let blocked = 0;
  let hasQuit = false;
  /** Set once the client is a replica. */
  let phase: Phase | undefined;
  const replicatedDecoderOf = respDecoder();

  /** Follows `CLIENT REPLY`, which turns replies off. */
  function getsReply(name: string, words: string): boolean {
    const isSkipped = replyMode === 'SKIP';
    if (isSkipped) replyMode = 'ON';
    const mode = name === 'CLIENT' && /^\w+ reply (on|off|skip)$/i.exec(words)?.[1]?.toUpperCase();
    if (mode && (mode === 'ON' || replyMode === 'ON')) replyMode = mode;
    if (name === 'RESET') replyMode = 'ON';
    if (phase || (name === 'REPLCONF' && /^\w+ (?:get)?ack /i.test(words))) return false;
    return replyMode === 'ON' && (!isSkipped || Boolean(mode));
  }

  /** Follows transactions, since the reply to `EXEC` contains the replies to the commands that were queued. */
  function secrecyOf(name: string, command: Secrecy): Secrecy {
    const queued = transaction;
    if (name === 'MULTI') transaction ??= { isSecret: false, elements: '' };
    else if (name === 'EXEC' || name === 'DISCARD' || name === 'RESET') transaction = undefined;
    else if (queued) {
      const isSecret = command.isSecret || command.isLogin === true || name === 'CONFIG';
      queued.isSecret ||= isSecret;
      if (queued.elements.length < MAX_QUEUED) queued.elements += Number(isSecret);
    }
    return (name === 'EXEC' && queued) || command;
  }

  function onCommand(input: Input, { items, script }: Value): void {
    const name = items[0]?.toUpperCase();
    if (!name) return;
    const masked = maskCommand(items, name.startsWith('EVALSHA') && secretScripts.has(items[1] ?? ''));
    const [words, secrecy, decode] = [
      joinWords(masked.shown),
      secrecyOf(name, masked),
      decoderOf(name, items, script),
    ];
    const { isSecret } = secrecy;
    hasSecrets ||= isSecret;
    if (!getsReply(name, words)) {
      input.emit(words, { isSecret, decode });
      return;
    }
    const usual = waitOf(name, items);
    let { wait, deadlineMs } = transaction && usual.wait === 'blocking' ? {} : usual;
    if (hasQuit) wait = 'optional';
    else if (blocked > 0) [wait, deadlineMs] = [wait ?? 'blocking', undefined];
    hasQuit ||= name === 'QUIT';
    if (wait === 'blocking') blocked++;
    const message = input.emit(words, { operation: name, wait, deadlineMs, isSecret, decode });
    unanswered.add({ message, arguments: items.length - 1, secrecy });
  }

  function take(): Command | undefined {
    const command = unanswered.take();
    if (unanswered.isEmpty) blocked = 0;
    else if (command?.message.wait === 'blocking') blocked--;
    return command;
  }

  /** The command that a value answers, if it is remembered, or `push` if the server sent it by itself. */
  function commandOf({ type, items }: Value): Command | 'push' | undefined {
    const kind = items[0] ?? '';
    const isPushed = type === '>' || (type === '*' && (subscribed.plain || subscribed.sharded));
    if ((type === '>' || type === '*') && SUBSCRIPTION.test(kind)) {
      const isNext = unanswered.peek()?.message.operation === kind.toUpperCase();
      if (!isPushed && !isNext && owedConfirmations === 0) return take();
      if (type === '*') subscribed[/^s(?:s|un)/.test(kind) ? 'sharded' : 'plain'] = items.at(-1) !== '0';
      const entry = isNext && owedConfirmations === 0 ? take() : undefined;
      owedConfirmations = Math.max(0, (entry?.arguments ?? owedConfirmations) - 1);
      return entry ?? 'push';
    }
    return type === '>' || (isPushed && /^[ps]?message$/.test(kind)) ? 'push' : take();
  }

  function onValue(input: Input, value: Value): void {
    const { type, items } = value;
    const [first = ''] = items;
    if (phase && type === '*') {
      input.emit(joinWords(maskCommand(items).shown), {
        decode: replicatedDecoderOf(first.toUpperCase(), items, value.script),
      });
      return;
    }
    if (isMonitoring && type === '+' && MONITOR_LINE.test(first)) {
      input.emit(monitorWords(first), { decode: monitorMeaning });
      return;
    }
    const command = commandOf(value);
    const { message: request, secrecy = { isSecret: hasSecrets } } = (command !== 'push' && command) || {};
    const name = request?.operation ?? '';
    if (name === 'MONITOR') isMonitoring = true;
    if (name === 'RESET') isMonitoring = subscribed.plain = subscribed.sharded = false;
    if (name === 'PSYNC' && type === '+') phase = phaseAfter(first);
    if (name === 'SCRIPT' && secrecy.isSecret && first.length === 40) secretScripts.set(first, true);
    const isPush = command === 'push' || (name.endsWith('SUBSCRIBE') && !value.hasError);
    const words = isPush ? pushWords(value) : replyWords(value, name, secrecy);
    const decode = request ? undefined : pushMeaning;
    input.emit(words || '(empty)', { request, outcome: outcomeOf(value, request), decode });
  }

  function* read(input: Input, isClient: boolean): Parser {
    for (;;) {
      const byte = yield* input.next();
      const type = String.fromCharCode(byte);
      // Empty lines keep a connection alive while a snapshot is made or loaded.
      if (byte === LINE_FEED) {
        yield* input.bytes(1);
        continue;
      }
      if (
        !isClient &&
        type === '$' &&
        (phase === 'snapshot' || unanswered.peek()?.message.operation === 'SYNC')
      ) {
        const request = phase ? undefined : take()?.message;
        phase = 'snapshot';
        if (yield* readSnapshot(input, request)) phase = 'commands';
        continue;
      }
      const value: Value = { type, items: [], elements: [], hasError: false };
      input.begin(() => (isClient ? onCommand : onValue)(input, value));
      if (isClient && type === '*') isInlineOnly = false;
      if (isClient ? type === '*' : !isInlineOnly || !/[A-Za-z\d{]/.test(type))
        yield* readValue(input, value);
      else if (/[\t\r -~]/.test(type))
        for (const [word, doubleQuoted, quoted] of wordsOf(yield* input.line()).matchAll(INLINE_ARGUMENT))
          value.items.push(doubleQuoted ?? quoted ?? word);
      else throw new Error('Not an inline command');
      input.finish();
    }
  }

  return { client: (input) => read(input, true), server: (input) => read(input, false) };
}
