/**
 * Finds the secrets that commands and SQL statements take by position or after a short flag, as in `mysql -pSECRET`
 * and `AUTH secret`. No name such as `password` marks them, so the syntax of each program is listed here.
 */

import type { TextRange } from '../../text-range.ts';
import { looksChosen, looksGenerated } from './cued-values.ts';
import { textAt } from './redaction.ts';
import { readScalars } from './scalars.ts';
import { isPlaceholder, isSecretArgument, looksSecret, readArgument, type WrittenValue } from './values.ts';

/** The flags that give a client its password. Long ones such as `--password` are found by their name. */
interface Client {
  programs: string;
  flags: readonly string[];
  /** `attached`: only `-pSECRET`, since `-p` alone prompts. `login`: `user:password`. */
  form?: 'attached' | 'login';
}

const CLIENTS: readonly Client[] = [
  {
    programs: 'mysql mysqldump mysqladmin mysqlcheck mysqlbinlog mysqlsh mariadb mariadb-dump mariadb-admin',
    flags: ['-p'],
    form: 'attached',
  },
  { programs: 'curl etcdctl', flags: ['-u', '-U', '--user', '--proxy-user'], form: 'login' },
  { programs: 'redis-cli redis-benchmark valkey-cli keydb-cli', flags: ['-a', '--auth'] },
  { programs: 'sshpass mongo mongosh mongodump mongorestore cqlsh rabbitmqadmin login', flags: ['-p'] },
  { programs: 'sqlcmd mosquitto_pub mosquitto_sub', flags: ['-P'] },
  { programs: 'ldapsearch ldapadd ldapmodify', flags: ['-w'] },
];
const CLIENT_BY_PROGRAM = new Map(
  CLIENTS.flatMap((client) => client.programs.split(' ').map((program) => [program, client] as const)),
);
/** A program name that is neither an option's value nor a folder. `login` is the subcommand of container tools. */
const PROGRAM = new RegExp(
  `(?<=^|[^\\w/.-]|bin/|\\./|\\\\n)(?<!--name |-h )(?:${[...CLIENT_BY_PROGRAM.keys()].join('|')})` +
    `(?<!(?<!(?:docker|podman|registry)[ ",]{1,4})login)(?=[ "']|\\\\"|\\.exe )`,
  'g',
);
/** A flag, or what ends a command. Short flags of curl may be grouped: `-sSu`. */
const FLAG_OR_END = /(?<=[\s"'])(?:--[a-z-]{1,20}|-(?:[fsSkLv]{1,5}(?=u))?[a-zA-Z])| \| |&&|; |\n/g;
const GAP = /\\{0,7}["'](?:, ?| )(?=\\{0,7}["'])|[ \t]{1,3}|=/y;
const PORT_MAPPING = /^[\d.]{1,15}:\d/;

/** Finds passwords on the command lines of common clients. */
export function findClientPasswords(text: string): TextRange[] {
  if (!/[\s"']-/.test(text)) return [];
  const ranges: TextRange[] = [];
  PROGRAM.lastIndex = 0;
  for (let match = PROGRAM.exec(text); match !== null;) {
    const client = CLIENT_BY_PROGRAM.get(match[0]);
    const start = PROGRAM.lastIndex;
    match = PROGRAM.exec(text);
    const command = text.slice(start, match?.index);
    for (const range of client === undefined ? [] : passwordsIn(command, client))
      ranges.push({ start: start + range.start, end: start + range.end });
  }
  return ranges;
}

function passwordsIn(command: string, { flags, form }: Client): TextRange[] {
  const ranges: TextRange[] = [];
  FLAG_OR_END.lastIndex = 0;
  for (let match = FLAG_OR_END.exec(command); match?.[0].startsWith('-'); match = FLAG_OR_END.exec(command)) {
    const flag = match[0].startsWith('--') ? match[0] : `-${match[0].slice(-1)}`;
    if (!flags.includes(flag)) continue;
    const gap = textAt(GAP, command, FLAG_OR_END.lastIndex);
    if (form === 'attached' && gap !== '') continue;
    const value = readArgument(command, FLAG_OR_END.lastIndex + gap.length);
    FLAG_OR_END.lastIndex = value.end;
    if (form !== 'login') {
      // A later `-p` belongs to another program: `sshpass -p x ssh -p 22`.
      return isSecretArgument(value) && !PORT_MAPPING.test(value.text) ? [value] : [];
    }
    const colon = value.text.indexOf(':');
    if (colon >= 0 && !isPlaceholder(value.text.slice(colon + 1)))
      ranges.push({ start: value.start + colon + 1, end: value.end });
  }
  return ranges;
}

/** Text that precedes a secret: Erlang's cookie, a RabbitMQ user, and SQL forms that do not end in `PASSWORD `. */
const STATEMENTS: readonly RegExp[] = [
  /(?<![\w-])--?(?:set)?cookie(?:\\{0,7}["'], ?| {1,3})/g,
  /\b(?:add_user|change_password|authenticate_user) [\w.@-]{1,64} /g,
  /\bIDENTIFIED (?:(?:WITH|VIA) [\w']{1,40} )?(?:BY|AS|USING) (?!PASSWORD\b|RANDOM\b)/g,
  /\b(?:user|grant|role)\b[^;\n]{1,200}? identified (?:with [\w']{1,40} )?(?:by|as) (?=\\?["']|\w{1,64};)/gi,
  /\bpassword(?: ?\(| E| for [^\s=]{1,100} ?= ?)(?=\\?')/gi,
  /\bPASSWORD (?=\\?")/g,
  /\bAUTH\W{1,2} with args beginning with: /gi,
  /AUTH(?:\\r\\n|\r\n)\$\d{1,4}(?:\\r\\n|\r\n)(?:[\w.-]{1,64}(?:\\r\\n|\r\n)\$\d{1,4}(?:\\r\\n|\r\n))?/gi,
];
const STATEMENT_HINT = /cookie|_user |password|identified|auth/i;
/** Quoted as `MONITOR` and the slow log print it, or in capitals. */
const REDIS_AUTH = /(?<![\w-])AUTH (?:(?:PLAIN|LOGIN) )?|"(?:auth|AUTH)\\?" (?=\\?")/g;
const NEXT_ARGUMENT = /(?:\\{0,7}["'])? /y;
const END_OF_COMMAND = /$|\\?["']|\\[rn]|[\r\n]/y;

/** A list that begins with `AUTH` or `HELLO 3 AUTH`, or the list of arguments after that name, as ioredis prints it. */
const AUTH_LIST =
  /[[(](?=\s{0,40}(?:b?\\{0,7}["'])?(?:hello[\\"', b]{1,20}\d[\\"', b]{1,20})?auth[\\"', ])|\bauth\\{0,7}["'],\s{0,40}\\{0,7}["']?args\\{0,7}["']?: ?(?=\[)/gi;
const COMMAND_BEFORE = /(?:arg[sv]|arguments|command|cmd)[\\"':= ]{1,10}$/i;
/** `worker-1`, `api-v2`, `oauth2`. */
const NUMBERED_NAME = /^[a-z][a-z_.-]{1,60}(?:[_.-]v?\d{1,3}|\d)$/;
const MAX_LIST_CHARS = 600;

/** Finds the password of an `AUTH` that is printed as a list. In a list of services or tags, `auth` is an ordinary item. */
function findListedAuth(text: string): TextRange[] {
  return [...text.matchAll(AUTH_LIST)].flatMap(({ 0: lead, index }) => {
    const isApart = lead.length > 1;
    const from = isApart ? index + lead.length : index;
    const { scalars } = readScalars(text.slice(from, from + MAX_LIST_CHARS), 0);
    const at = isApart ? -1 : scalars.findIndex((item) => /^auth$/i.test(item.text));
    const given = scalars.slice(at + 1);
    // `HELLO` may have further options after the user and the password.
    const password = at > 0 ? given[1] : given.length <= 2 ? given.at(-1) : undefined;
    if (password === undefined || !isSecretArgument(password)) return [];
    const isCommand = isApart || at > 0 || COMMAND_BEFORE.test(text.slice(Math.max(0, index - 20), index));
    const isLikely =
      scalars[0]?.text === 'AUTH'
        ? password.isQuoted && /[a-z\d]/.test(password.text)
        : password.isQuoted && looksChosen(password.text) && !NUMBERED_NAME.test(password.text);
    return isCommand || isLikely || looksGenerated(password.text)
      ? { start: from + password.start, end: from + password.end }
      : [];
  });
}

/** Finds secrets that a statement or a command takes by position. */
export function findStatementSecrets(text: string): TextRange[] {
  if (!STATEMENT_HINT.test(text)) return [];
  const ranges = findListedAuth(text);
  for (const pattern of [...STATEMENTS, REDIS_AUTH]) {
    pattern.lastIndex = 0;
    while (pattern.test(text)) {
      const first = readArgument(text, pattern.lastIndex);
      const secret = pattern === REDIS_AUTH ? authPassword(text, first) : first;
      if (secret === undefined || !isSecretArgument(secret)) continue;
      ranges.push(secret);
      pattern.lastIndex = secret.end;
    }
  }
  return ranges;
}

/** `AUTH [user] password`. Unquoted words may be a sentence, or the message of a logger named AUTH. */
function authPassword(text: string, first: WrittenValue): WrittenValue | undefined {
  const gap = textAt(NEXT_ARGUMENT, text, first.end);
  const second = gap === '' ? undefined : readArgument(text, first.end + gap.length);
  if (first.isQuoted) return second?.isQuoted ? second : first;
  const isRandom = ({ text: word }: WrittenValue): boolean =>
    looksSecret(word) && !/=[^=]|^[\d.]{7,15}\b\W/.test(word);
  const isLast = ({ end }: WrittenValue): boolean => {
    END_OF_COMMAND.lastIndex = end;
    return END_OF_COMMAND.test(text);
  };
  if (second === undefined)
    return isRandom(first) || (isLast(first) && /[a-z]/.test(first.text)) ? first : undefined;
  const hasUser = first.text === 'default' || (isSecretArgument(first) && isRandom(second));
  if (isRandom(first)) return hasUser ? { ...first, end: second.end } : first;
  return hasUser ? second : undefined;
}
