/** Protocols of lines: NATS, memcached, SMTP, FTP, IMAP, POP, and any other that answers a line with a line. */
import { REDACTED } from '#common/safety/secrets/redaction';
import { resourceOf } from '../../events/keys.ts';
import { type Meaning, meaningOfChore, withoutDigits } from '../../events/meaning.ts';
import type { Message } from './dissector.ts';
import type { Input, Parser, Protocol } from './input.ts';
import { commandWords } from './resp.ts';
import { Unanswered } from './unanswered.ts';
import { joinWords, wordsOf } from './words.ts';

/** Where the protocols differ. The expressions are tested on the words of a line. */
interface Dialect {
  /** The first line of a connection. */
  readonly first: RegExp;
  /** A line of the client that gets no reply. */
  readonly unanswered?: RegExp;
  /** A line of the server that is no reply, or not the last line of one. */
  readonly aside?: RegExp;
  /** A line that the next line continues, in the same message. */
  readonly continued?: RegExp;
  /** A line that is followed by data, and its length. */
  readonly data?: RegExp;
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

const NATS: Dialect = {
  first: /^(?:INFO|CONNECT) \{/,
  unanswered: /^(?!PING$)/i,
  aside: /^(?!PONG$)/i,
  data: /^H?(?:PUB|MSG) (?:[^ ]+ ){1,4}(\d+)$/i,
  failed: /^-ERR/,
};
const MEMCACHED: Dialect = {
  first:
    /^(?:gets?|gats?|set|add|replace|append|prepend|cas|delete|incr|decr|touch|stats|version|flush_all|m[gsdan])\b/,
  unanswered: / noreply$/,
  continued: /^(?:VALUE|STAT) [^ ]+ /,
  data: /^(?:(?:set|add|replace|append|prepend|cas) [^ ]+ \d+ -?\d+|VALUE [^ ]+ \d+|ms [^ ]+|VA) (\d+)/,
  failed: /^SERVER_ERROR/,
  rejected: /^(?:CLIENT_)?ERROR/,
};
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
const OTHER: Dialect = { first: /^/ };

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
    kind: key?.includes(':') ? `${verb} ${withoutDigits(resourceOf(key))}` : verb,
  };
}

export function lines(firstLine: string): Protocol {
  const dialect =
    [NATS, MEMCACHED, SMTP_OR_FTP, IMAP, POP].find(({ first }) => first.test(firstLine)) ?? OTHER;
  const unanswered = new Unanswered<{ message: Message }>();
  let isLoggingIn = false;
  /** Between SMTP's reply 354 and a line with one period. */
  let isInMail = false;

  function onClient(input: Input, line: string, words: string): void {
    const isContent = isInMail && line !== '.';
    const isSecret = isLoggingIn;
    const login = isContent ? undefined : (dialect.isTagged ? TAGGED_LOGIN : LOGIN).exec(line)?.[0];
    isInMail = isContent;
    isLoggingIn ||= login !== undefined && dialect.longLogin?.test(line) === true;
    // These may also be inline commands of RESP.
    let masked = dialect === OTHER || dialect === MEMCACHED ? commandWords(words.split(' ')) : words;
    if (isSecret) masked = REDACTED;
    else if (login && login !== line) masked = `${login.trimEnd()} ${REDACTED}`;
    const verb = masked.split(' ', 2)[dialect.isTagged ? 1 : 0] ?? '';
    const operation = !isContent && /^[A-Za-z][\w.-]{0,39}$/.test(verb) ? verb : undefined;
    const isAnswered = !isContent && !dialect.unanswered?.test(line) && !(dialect.isTagged && !operation);
    const message = input.emit(masked, {
      operation: isAnswered ? (operation ?? 'line') : undefined,
      wait: isAnswered && dialect === OTHER ? 'presumed' : undefined,
      decode: operation && !dialect.isTagged ? commandMeaning : undefined,
    });
    if (isAnswered) unanswered.add({ message });
  }

  function onServer(input: Input, line: string, words: string): void {
    // The lines of a fetched mail are no replies, unless they begin with the tag of the command.
    const isOtherTag =
      dialect.isTagged && unanswered.peek()?.message.words.split(' ', 1)[0] !== line.split(' ', 1)[0];
    const request = dialect.aside?.test(line) || isOtherTag ? undefined : unanswered.take()?.message;
    if (unanswered.isEmpty && !LOGIN_GOES_ON.test(line)) isLoggingIn = false;
    isInMail ||= dialect === SMTP_OR_FTP && line.startsWith('354');
    const rejected = dialect.rejected?.test(line) ? 'rejected' : undefined;
    const decode = dialect === NATS ? commandMeaning : undefined;
    input.emit(words, { request, outcome: dialect.failed?.test(line) ? 'failed' : rejected, decode });
  }

  function* read(input: Input, onMessage: typeof onClient): Parser {
    for (;;) {
      const first = yield* input.next();
      if (first < 0x09 || (first > 0x0d && first < 0x1b)) throw new Error('Not a line of text');
      const parts: string[] = [];
      let line = '';
      input.begin(() => {
        const words = joinWords(parts);
        if (words) onMessage(input, line, words);
      });
      do {
        line = wordsOf(yield* input.line(true));
        if (input.isInMessage) parts.push(line);
        const length = dialect.data?.exec(line)?.[1];
        const data = length === undefined ? '' : wordsOf(yield* input.payload(Number(length) + 2));
        if (data) parts.push(data);
      } while (onMessage === onServer && dialect.continued?.test(line));
      input.finish();
    }
  }

  return { client: (input) => read(input, onClient), server: (input) => read(input, onServer) };
}
