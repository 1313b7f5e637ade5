/**
 * Parses the text protocol of memcached, and pairs replies with commands. Replies come in order, but a meta command
 * (`mg`, `ms`, `md`, `ma`) with the quiet flag `q` gets no reply for its usual outcome. So a reply's code, such as
 * `HD`, is used to find its command.
 */

import { resourceOf } from '../events/keys.ts';
import { type Meaning, meaningOfChore, withoutDigits } from '../events/meaning.ts';
import type { Message } from './dissector.ts';
import type { Input, Protocol } from './input.ts';
import { type Line, readLines } from './read-lines.ts';
import { maskCommand } from './resp-words.ts';
import { errorWords, namesSecret, veiled } from './secrets.ts';
import { Unanswered } from './unanswered.ts';
import { joinWords, setOf } from './words.ts';

export const MEMCACHED_COMMAND =
  /^(?:gets?|gats?|set|add|replace|append|prepend|cas|delete|incr|decr|touch|stats|version|verbosity|flush_all|lru_crawler|m[gsdane])\b/;
const STORED_DATA = /^(?:(?:set|add|replace|append|prepend|cas) [^ ]+ \d+ -?\d+|ms [^ ]+) (\d+)/;
const FETCHED_DATA = /^(?:VALUE [^ ]+ \d+|VA) (\d+)/;
const CONTINUED = /^(?:(?:VALUE|STAT|ITEM) [^ ]+ |key=)/;
const ERROR = /^(?:CLIENT_|SERVER_)?ERROR/;
/** A line that has no value in it. */
const STATUS = /^(?:(?:VALUE|VA|HD|EN|NS|EX|NF|ME|STAT|ITEM|VERSION) |(?:[A-Z_]{2,10}|\+OK|\d+)$)/;
const READS = setOf('get gets gat gats mg me');
const CHORES = setOf('mn version verbosity stats quit watch lru_crawler');

interface Command {
  readonly message: Message;
  /** Set if the command may get no reply: the codes with which it may be answered. */
  readonly codes: readonly string[] | undefined;
  /** The key and the opaque token that its reply repeats, if it asks for them. */
  readonly labels: readonly string[];
  /** Whether a reply that fits this command may as well belong to a later one. */
  isAmbiguous: boolean;
}

function keysOf([verb = '', ...args]: readonly string[]): string[] {
  if (CHORES.has(verb) || verb === 'flush_all') return [];
  if (verb.startsWith('gat')) return args.slice(1);
  return verb.startsWith('get') ? args : args.slice(0, 1);
}

function commandMeaning(text: string): Meaning {
  const words = text.split(' ', 100);
  const [verb = ''] = words;
  if (CHORES.has(verb)) return meaningOfChore(text);
  const keys = keysOf(words);
  const [key = ''] = keys;
  return {
    access: READS.has(verb) ? 'read' : 'write',
    keys,
    head: words.slice(0, Math.max(0, words.indexOf(key, 1)) + 1).join(' '),
    form: key.includes(':') ? `${verb} ${withoutDigits(resourceOf(key))}` : verb,
  };
}

/** The codes with which a meta command may be answered, apart from errors. */
function codesOf(verb: string, flags: readonly string[]): string[] {
  const hit = flags.includes('v') ? 'VA' : 'HD';
  const isQuiet = flags.includes('q');
  if (verb === 'mg') return isQuiet ? [hit] : [hit, 'EN'];
  return isQuiet && hit === 'HD' ? ['NS', 'EX', 'NF'] : [hit, 'NS', 'EX', 'NF'];
}

function outcomeOf(line: string): Message['outcome'] {
  if (!ERROR.test(line)) return undefined;
  return line.startsWith('SERVER_') ? 'failed' : 'rejected';
}

export function memcached(): Protocol {
  const unanswered = new Unanswered<Command>();
  /**
   * For each reply code, the latest command with an optional reply that may get that code. A command that must be
   * answered clears the map.
   */
  const rivals = new Map<string, Command>();
  let hasSecrets = false;

  function onCommand(input: Input, [{ text, data } = { text: '' }]: readonly Line[]): void {
    const words = text.split(' ');
    const [verb = '', key = ''] = words;
    const isMeta = /^m[gsda]$/.test(verb);
    const flags = isMeta ? words.slice(2) : [];
    const isSecret = (flags.includes('b') ? [Buffer.from(key, 'base64').toString()] : keysOf(words)).some(
      namesSecret,
    );
    hasSecrets ||= isSecret;
    // Without data, a line may also be an inline command of RESP.
    const isPlain =
      data !== undefined || isMeta || READS.has(verb) || /^(?:delete|touch|incr|decr)$/.test(verb);
    const shown = joinWords([...(isPlain ? words : maskCommand(words).shown), veiled(isSecret, data ?? '')]);
    if (verb === 'quit' || (!isMeta && !READS.has(verb) && words.at(-1) === 'noreply')) {
      input.emit(shown, { isSecret, decode: commandMeaning });
      return;
    }
    const labels = flags.flatMap((flag) => (flag === 'k' ? `k${key}` : flag.startsWith('O') ? flag : []));
    const codes = isMeta ? codesOf(verb, flags) : [];
    if (unanswered.isEmpty) rivals.clear();
    const alike = codes
      .flatMap((code) => rivals.get(code) ?? [])
      .filter((rival) => rival.labels.length === 0);
    for (const rival of alike) rival.isAmbiguous = true;
    // The reply to this command may be taken for that of an earlier quiet command, so none is required.
    const isOptional = flags.includes('q') || alike.length > 0;
    const message = input.emit(shown, {
      operation: /^[A-Za-z]\w{0,39}$/.test(verb) ? verb : 'line',
      wait: isOptional || verb === 'shutdown' ? 'optional' : undefined,
      isSecret,
      decode: commandMeaning,
    });
    const command = { message, codes: isOptional ? codes : undefined, labels, isAmbiguous: false };
    unanswered.add(command);
    if (isOptional) for (const code of codes) rivals.set(code, command);
    else rivals.clear();
  }

  /**
   * The command that a reply answers, skipping the quiet commands that it cannot answer. Undefined if that is not
   * certain.
   */
  function requestOf(line: string): Message | undefined {
    const [code = '', ...flags] = line.split(' ');
    const isError = ERROR.test(line);
    for (;;) {
      const command = unanswered.take();
      if (!command?.codes) return command?.message;
      if (isError)
        return (unanswered.peek()?.message.operation ?? 'mn') === 'mn' ? command.message : undefined;
      if (command.codes.includes(code) && command.labels.every((label) => flags.includes(label)))
        return command.isAmbiguous ? undefined : command.message;
    }
  }

  function onReply(input: Input, lines: readonly Line[]): void {
    const last = lines.at(-1)?.text ?? '';
    const request = requestOf(last);
    const isSecret = request ? request.isSecret : hasSecrets;
    const words = lines.flatMap(({ text, data = '' }) => {
      if (ERROR.test(text)) return errorWords(isSecret, text);
      if (text.startsWith('VALUE ')) return [text, veiled(namesSecret(text.split(' ', 2)[1]), data)];
      return [veiled(isSecret && !STATUS.test(text), text), veiled(isSecret, data)];
    });
    input.emit(joinWords(words), { request, outcome: outcomeOf(last) });
  }

  return {
    client: (input) => readLines(input, { data: STORED_DATA }, onCommand),
    server: (input) => readLines(input, { data: FETCHED_DATA, continued: CONTINUED }, onReply),
  };
}
