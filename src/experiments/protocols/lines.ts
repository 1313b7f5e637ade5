/**
 * Parses line-based protocols: SMTP, FTP, IMAP, POP, and any other that answers a line with a line. It pairs replies
 * with commands in order, and masks credentials. NATS and memcached are passed to their own parsers. A line's words
 * are its text without control characters or repeated spaces.
 */
import { REDACTED } from '#common/safety/secrets/redaction';
import { resourceOf } from '../events/keys.ts';
import { type Meaning, meaningOfChore, withoutDigits } from '../events/meaning.ts';
import type { Message } from './dissector.ts';
import type { Input, Protocol } from './input.ts';
import { MEMCACHED_COMMAND, memcached } from './memcached.ts';
import { NATS_GREETING, nats } from './nats.ts';
import { type Line, readLines } from './read-lines.ts';
import { maskCommand } from './resp-words.ts';
import { learnPayload, namesSecret, veiled } from './secrets.ts';
import { Unanswered } from './unanswered.ts';
import { joinWords } from './words.ts';

/** Where the protocols differ. The expressions are tested on the words of a line. */
interface Dialect {
  /** The first line of a connection. */
  readonly first: RegExp;
  /** A line of the client that waits by design. */
  readonly blocking?: RegExp;
  /** A line of the server that is no reply, or not the last line of one. */
  readonly aside?: RegExp;
  /** A line that the next line continues, in the same message. */
  readonly continued?: RegExp;
  /** A login that may go on in further lines. */
  readonly longLogin?: RegExp;
  readonly failed?: RegExp;
  readonly rejected?: RegExp;
  /** Whether a command begins with a tag. */
  readonly isTagged?: boolean;
}

/** The start of a line whose rest is a credential. */
const LOGIN =
  /^(?:AUTH (?:PLAIN|LOGIN|XOAUTH2|OAUTHBEARER|CRAM-MD5)\b|(?:AUTH|LOGIN|PASS|APOP|ACCT|CONNECT) |passcode:)/i;
const TAGGED_LOGIN = /^[^ ]+ (?:LOGIN|AUTHENTICATE) /i;
/** The server's lines that do not end a login. */
const LOGIN_GOES_ON = /^(?:334|\+(?: |$)|\* )/;

const SMTP_OR_FTP: Dialect = {
  first: /^220[ -]/,
  aside: /^(?![2-5]\d\d(?: |$))/,
  continued: /^\d{3}-/,
  longLogin: /^AUTH /i,
  failed: /^4\d\d/,
  rejected: /^5\d\d/,
};
const IMAP: Dialect = {
  first: /^\* (?:OK|PREAUTH)/,
  aside: /^[*+]/,
  blocking: /^[^ ]+ IDLE$/i,
  rejected: /^[^ ]+ (?:NO|BAD) /,
  longLogin: TAGGED_LOGIN,
  isTagged: true,
};
const POP: Dialect = {
  first: /^\+OK/,
  aside: /^(?!\+OK|-ERR|\+(?: |$))/,
  longLogin: /^AUTH /i,
  rejected: /^-ERR/,
};
const OTHER: Dialect = { first: /^/, blocking: /^reserve(?:-with-timeout \d+)?$/ };
/** Commands that need no reply: a server may close the connection at once, and a client need not wait. */
const GOODBYE = /^(?:quit|logout|exit|bye|shutdown)$/i;
/** A reply that has no value in it. */
const STATUS = /^[+-]?(?:OK|ERR|ERROR|STORED|DELETED|NOT_FOUND|END)$/i;

const READING = /^(?:m?gets?|mg|read|list|fetch|find|sub|retr)$/i;
const CHORE =
  /^(?:p[io]ng|info|connect|auth|login|[eh][eh]lo|noop|quit|version|stats|health(?:check)?|\+OK)$/i;

/** A command is a verb, and then its key. A verb that is not known may change something. */
function commandMeaning(text: string): Meaning {
  const [verb = '', key] = text.split(' ', 2);
  if (CHORE.test(verb)) return meaningOfChore(text);
  return {
    access: READING.test(verb) ? 'read' : 'write',
    keys: key === undefined ? [] : [key],
    head: joinWords([verb, key]),
    form: key?.includes(':') ? `${verb} ${withoutDigits(resourceOf(key))}` : verb,
  };
}

/** Masks a command of an unknown protocol, which may also be an inline command of Redis, from its first secret on. */
function maskUnknown(line: string): { masked: string; isSecret: boolean } {
  if (/^[{[]/.test(line)) return { masked: line, isSecret: false };
  const words = line.split(' ');
  const { shown, isLogin } = maskCommand(words);
  const at = isLogin ? -1 : words.findIndex(namesSecret);
  if (at < 0) return { masked: joinWords(shown), isSecret: false };
  return {
    masked: joinWords([...words.slice(0, at + 1), veiled(true, words[at + 1] ?? '')]),
    isSecret: true,
  };
}

export function lines(firstLine: string): Protocol {
  if (NATS_GREETING.test(firstLine)) return nats();
  if (MEMCACHED_COMMAND.test(firstLine)) return memcached();
  const dialect = [SMTP_OR_FTP, IMAP, POP].find(({ first }) => first.test(firstLine)) ?? OTHER;
  const unanswered = new Unanswered<{ message: Message }>();
  let isLoggingIn = false;
  /** True between SMTP's reply 354 and the line with one period that ends the mail. */
  let isInMail = false;
  /** Whether the latest reply was to a command that names a secret. That reply may go on in further lines. */
  let isInSecret = false;

  function waitOf(line: string, operation = ''): Message['wait'] {
    if (GOODBYE.test(operation)) return 'optional';
    if (dialect.blocking?.test(line)) return 'blocking';
    return dialect === OTHER ? 'presumed' : undefined;
  }

  function onClient(input: Input, [{ text: line } = { text: '' }]: readonly Line[]): void {
    const isContent = isInMail && line !== '.';
    const isCredential = isLoggingIn;
    const login = isContent ? undefined : (dialect.isTagged ? TAGGED_LOGIN : LOGIN).exec(line)?.[0];
    isInMail = isContent;
    isLoggingIn ||= login !== undefined && dialect.longLogin?.test(line) === true;
    let { masked, isSecret } = dialect === OTHER ? maskUnknown(line) : { masked: line, isSecret: false };
    if (login && login !== line) learnPayload(line.slice(login.length).split(' ').at(-1) ?? '', 'named');
    if (isCredential) masked = REDACTED;
    else if (login && login !== line) masked = `${login.trimEnd()} ${REDACTED}`;
    const verb = masked.split(' ', 2)[dialect.isTagged ? 1 : 0] ?? '';
    const operation = !isContent && /^[A-Za-z][\w.-]{0,39}$/.test(verb) ? verb : undefined;
    const isAnswered = !isContent && !(dialect.isTagged && !operation);
    const message = input.emit(masked, {
      operation: isAnswered ? (operation ?? 'line') : undefined,
      wait: isAnswered ? waitOf(line, operation) : undefined,
      isSecret: isSecret && !login,
      decode: operation && !dialect.isTagged ? commandMeaning : undefined,
    });
    if (isAnswered) unanswered.add({ message });
  }

  function onServer(input: Input, all: readonly Line[]): void {
    const line = all.at(-1)?.text ?? '';
    // The lines of a fetched mail are no replies, unless they begin with the tag of the command.
    const isOtherTag =
      dialect.isTagged && unanswered.peek()?.message.words.split(' ', 1)[0] !== line.split(' ', 1)[0];
    const request = dialect.aside?.test(line) || isOtherTag ? undefined : unanswered.take()?.message;
    if (unanswered.isEmpty && !LOGIN_GOES_ON.test(line)) isLoggingIn = false;
    isInMail ||= dialect === SMTP_OR_FTP && line.startsWith('354');
    const rejected = dialect.rejected?.test(line) ? 'rejected' : undefined;
    if (request) isInSecret = request.isSecret === true;
    const words = veiled(isInSecret && !STATUS.test(line), joinWords(all.map(({ text }) => text)));
    input.emit(words, { request, outcome: dialect.failed?.test(line) ? 'failed' : rejected });
  }

  return {
    client: (input) => readLines(input, {}, onClient),
    server: (input) => readLines(input, { continued: dialect.continued }, onServer),
  };
}
