/**
 * Parses syslog lines: the traditional file format, rsyslog's format with ISO timestamps, and lines that
 * start with a priority such as `<11>`. The tag is the part that names the program, such as `sshd[812]: `.
 * The text after the tag is parsed again, since it may have a header of its own.
 */

import type { LogEvent } from '../event.ts';
import { STEP_WORD, unwrap } from './envelopes/unwrap.ts';
import type { EventParts, FormatContext, LogFormat, ReadResult } from './format.ts';
import { leadingLevel, levelOfNumber, levelOfWord } from './text/levels.ts';

/** `daemon.warn `, as BusyBox and OpenWrt write it. */
const PRIORITY =
  /^(?:kern|user|mail|daemon|auth|authpriv|syslog|lpr|news|uucp|cron|ftp|local[0-7])\.(emerg|alert|crit|err|warn|warning|notice|info|debug) /;
/** A first word that is no tag: it does not end like `kernel:` or `unbound[8:0]`. */
const HOST = /^([A-Za-z\d:#][^ \t]{0,255})(?<![:\]])(?:[ \t]+|$)/;
/** A word, also with a version or dashes: `sshd(pam_unix)`, `syslogd 1.4.1`, `-- root`. */
const PROGRAM = String.raw`(?<name>(?:-{1,8} )?(?:[^ [:]|:(?! |$)| (?=\d)){1,63})`;
const SPACED_NAME = String.raw`(?<name>[\w.-]{1,48}(?: [\w.-]{1,48}){0,3})`;
/** The layouts of a tag. */
const TAGS = [
  // `kernel: `, `sshd[123]: `, `launchd[1] (com.apple.x): `.
  String.raw`^${PROGRAM}(?:\[(?<pid>\d{1,10}(?!\d))?[^\]]{0,38}\](?: \(.{0,300}?\))?: ?|:(?: |$))`,
  // rsyslog adds no colon to a message that it received in the format of RFC 5424.
  String.raw`^${PROGRAM}\[(?<pid>\d{1,10})\] `,
  // Pacemaker's `name    [123] `, macOS's `Microsoft Word[123]: `.
  String.raw`^(?=[^[]{1,48}\[)${SPACED_NAME}(?: {1,48}|(?=\[\d{1,10}\]:))\[(?<pid>\d{1,10})\](?:(?<! \[\d{1,10}\]):)?[ \t]*`,
].map((source) => new RegExp(source));
/** The tag of Docker's syslog driver, `docker/orders-1`. The container is the node, not its host. */
const CONTAINER = /^(?:docker|podman|container)\/(?:[^/]{1,120}\/)?([^/]{1,120})$/;
/** A router's or switch's mnemonic, `%FACILITY-SEVERITY-NAME`. */
const MNEMONIC = /^%[A-Z][\w-]{0,40}-([0-7])-[A-Z]\w{0,60}$/;
const STARTS_STEP = new RegExp(`^${STEP_WORD}`);

/** The tag at the start of a text, as it is written, with the program and the process that it names. */
function readTag(text: string): { tag: string; name: string; pid: number | undefined } | undefined {
  for (const layout of TAGS) {
    const match = layout.exec(text);
    const { name = '', pid } = match?.groups ?? {};
    if (match !== null) return { tag: match[0], name, pid: pid === undefined ? undefined : Number(pid) };
  }
  return undefined;
}

/** Reads `HOST PRIORITY TAG[PID]: MESSAGE`, in which all but the message are optional. */
function readHostAndTag(text: string, parts: EventParts, context: FormatContext): LogEvent {
  const [host = '', node] = (!PRIORITY.test(text) && HOST.exec(text)) || [];
  const [priority = '', severity] = PRIORITY.exec(text.slice(host.length)) ?? [];
  const rest = text.slice(host.length + priority.length);
  const { tag = '', name, pid } = readTag(rest) ?? {};
  const level = parts.level ?? levelOfWord(severity ?? MNEMONIC.exec(name ?? '')?.[1] ?? '');
  const outer = { ...parts, level, node: CONTAINER.exec(name ?? '')?.[1] ?? node, component: name, pid };
  return unwrap(rest.slice(tag.length), 'syslog', outer, context);
}

/** Version, time, host, program, process, message id and structured data, whose quoted values may hold brackets. */
const RFC_5424 =
  /^\d (\S{1,40}) {1,8}(\S{1,255}) {1,8}(\S{1,255}) {1,8}(\S{1,128}) {1,8}\S{1,128} {0,8}(?:-(?= |$)|(?:\[[A-Za-z\d](?:"(?:[^"\\]|\\.){0,4000}"|[^"\]]){0,4000}\]){1,40})? *\uFEFF?/;
/** A priority is 8 times the facility (0 to 23) plus the severity (0 to 7). */
const MAX_PRIORITY = 191;

function readSyslogPriority(text: string, context: FormatContext): ReadResult {
  const [prefix, priority] = /^<(\d{1,3})>[ \t]*/.exec(text) ?? [];
  if (prefix === undefined || Number(priority) > MAX_PRIORITY) return undefined;
  const { time } = context;
  const level = levelOfNumber(Number(priority) % 8);
  const rest = text.slice(prefix.length);
  const [header, stamp = '', node, component, pid = ''] =
    RFC_5424.exec(rest)?.map((part) => (part === '-' ? undefined : part)) ?? [];
  if (header !== undefined) {
    const timeMs = time.readAt(stamp, 0) ? time.ms : undefined;
    const outer = { timeMs, level, node, component, pid: /^\d{1,10}$/.test(pid) ? Number(pid) : undefined };
    return unwrap(rest.slice(header.length), 'syslog', outer, context);
  }
  return time.readAt(rest, 0)
    ? readHostAndTag(rest.slice(time.end).trimStart(), { timeMs: time.ms, level }, context)
    : unwrap(rest, 'syslog', { level }, context);
}

/** Whether the text after a timestamp starts with a level, a step or a column, and so not with a host. */
function isOwnHeader(rest: string): boolean {
  return leadingLevel(rest) !== undefined || STARTS_STEP.test(rest) || /^[^ \t]{0,300}\t/.test(rest);
}

function readSyslog(text: string, pos: number, context: FormatContext): ReadResult {
  const rest = text.slice(pos + 1);
  // A time that ends in `AM` or `PM` is a program's own.
  if (!/^[^M] [A-Za-z\d:-]/.test(text.slice(pos - 1)) || isOwnHeader(rest)) return undefined;
  // After a weekday, only BusyBox's priority shows that the line is syslog.
  if (!/^[^ ]{1,20} {1,8}\d/.test(text) && !PRIORITY.test(rest)) return undefined;
  return readHostAndTag(rest, { timeMs: context.time.ms }, context);
}

/** A name, or an address. */
const ISO_HOST = /^(?:[A-Za-z][\w.:-]{0,255}(?<!:)|\d[\w.:-]{0,255}(?<=\d)) (?! )/;
/** rsyslog's numeric zone, or a host name with more than letters. */
const TYPICAL_ZONE_OR_HOST = /^[+-]| [A-Za-z]{0,63}[\d.-]/;
/**
 * Signs of a program's own line: a time without a zone; a time in nanoseconds, which Docker and recordings write and
 * syslog does not; or a capitalized and a plain word (`Requested flags: `).
 */
const SENTENCE = /^T[\d:.,]{5,20} |^T[\d:]{8}\.\d{9}Z |^\S{1,40} [A-Z][a-z]{1,30} [A-Z]?[a-z]{1,30}$/;
/** Heroku's `app[web.1]:`. After another program's name, a plain word in brackets is a thread. */
const HEROKU_TAG = /^([A-Za-z\d][^\s[]{0,100})\[([^\s\]]{0,58})\]:(?:\s|$)/;

function readIsoSyslog(text: string, pos: number, context: FormatContext): ReadResult {
  const rest = text.slice(pos + 1);
  if (text[4] !== '-' || text[pos] !== ' ' || isOwnHeader(rest)) return undefined;
  const timeMs = context.time.ms;
  const [heroku, component, dyno = ''] = HEROKU_TAG.exec(rest) ?? [];
  if (heroku !== undefined) {
    const isDyno = /[.\d]/.test(dyno) || component === 'heroku';
    const source = /^\d+$/.test(dyno) ? { pid: Number(dyno) } : { node: isDyno ? dyno : undefined };
    return unwrap(rest.slice(heroku.length), 'syslog', { timeMs, component, ...source }, context);
  }
  const host = ISO_HOST.exec(rest)?.[0];
  const found = host === undefined ? undefined : readTag(rest.slice(host.length));
  if (host === undefined || found === undefined) return undefined;
  const { tag, name, pid } = found;
  if (name.includes(' ') || tag[name.length] === ' ' || leadingLevel(name) !== undefined) return undefined;
  const hostEnd = pos + host.length;
  // Without a colon, `read item[3] twice` looks alike.
  if (tag.endsWith('] ') && !TYPICAL_ZONE_OR_HOST.test(text.slice(pos - '+00:00'.length, hostEnd)))
    return undefined;
  if (pid === undefined && name !== 'kernel' && SENTENCE.test(`${text.slice(10, hostEnd)} ${name}`))
    return undefined;
  return readHostAndTag(rest, { timeMs }, context);
}

/** The traditional syslog file. */
export const syslogFormat: LogFormat = {
  name: 'syslog',
  after: 'named-time',
  parse: readSyslog,
  samples: [
    {
      text: 'Jan 15 10:30:45 db-1 sshd[812]: Connection closed',
      time: '2024-01-15T10:30:45.000Z',
      node: 'db-1',
      message: 'Connection closed',
    },
  ],
};

/** The file format of rsyslog, and Heroku's logs. */
export const isoSyslogFormat: LogFormat = {
  name: 'syslog-iso',
  after: 'iso-time',
  parse: readIsoSyslog,
  samples: [
    {
      text: '2024-01-15T10:30:45+00:00 db-1 sshd[812]: Connection closed',
      time: '2024-01-15T10:30:45.000Z',
      node: 'db-1',
      message: 'Connection closed',
    },
    {
      text: '2024-01-15T10:30:45+00:00 app[web.1]: listening',
      time: '2024-01-15T10:30:45.000Z',
      node: 'web.1',
      message: 'listening',
    },
  ],
};

/** Lines that start with a priority: RFC 5424, RFC 3164 and the kernel's raw buffer. */
export const prioritySyslogFormat: LogFormat = {
  name: 'syslog-priority',
  parse: readSyslogPriority,
  samples: [
    {
      text: '<11>1 2024-01-15T10:30:45.123Z db-1 api 812 - - boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'db-1',
      message: 'boom',
    },
    {
      text: '<11>Jan 15 10:30:45 db-1 api[812]: boom',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      node: 'db-1',
      message: 'boom',
    },
  ],
};
