/**
 * Reads the unbracketed words of a header (the start of a log line before its message): levels, loggers,
 * modules and source locations. Each `take` function adds the token at the start of `rest` to the header and
 * returns the text after it, or undefined if the token belongs to the message.
 */

import { isSecretName } from '#common/safety/secrets/secret-names';
import { isMentioned, levelInside, levelNamed, levelOfLetter } from '../text/levels.ts';
import {
  charBefore,
  isIdentifier,
  isLoggerName,
  isTimed,
  type LineHeader,
  startsWithUppercaseLevel,
} from './header.ts';

export function takeLevel(header: LineHeader, rest: string): string | undefined {
  if (header.level !== undefined) return undefined;
  const word = /^[A-Za-z]{0,14}/.exec(rest)?.[0] ?? '';
  const after = rest.slice(word.length);
  if (word.length === 1) return takeLevelLetter(header, word, after);
  const level = levelNamed(word);
  if (level === undefined || !/^(?:[ \t:,|\]/[-]|$)/.test(after)) return undefined;
  const isUppercase = /^[A-Z]{2}/.test(word);
  // Any other word is a level only if the layout sets it apart, or if it comes early and is rare in sentences.
  const isSetApart = /^(?:[:,\t|]| [ \t[|-])/.test(after) || charBefore(header, rest) === '\t';
  const isUnmistakable = level === 'info' || level === 'debug' || level === 'trace' || word === 'warn';
  if (!isUppercase && !isSetApart && !(header.tokens <= 1 && isUnmistakable && after[0] === ' '))
    return undefined;
  if (!isTimed(header)) {
    if (!isUppercase || header.tokens > (header.bracketed === undefined ? 0 : 1)) return undefined;
    header.isLevelFirst = true;
  }
  header.level = level;
  header.isComplete = /^:[ \t]/.test(after);
  return after.replace(/^[:,/]/, '');
}

/** `I | raft: `, `I NETWORK  [conn2]`, `D WindowManager: `, `E! `, and `[TIME E 12 34] `. */
function takeLevelLetter(header: LineHeader, letter: string, after: string): string | undefined {
  const level = levelOfLetter(letter);
  if (level === undefined || !isTimed(header)) return undefined;
  if (!/^![ \t]/.test(after)) {
    const next = after.trimStart();
    // Without a message it is no header, but output such as a test runner's `F  [100%]`.
    if (!/^[ |]/.test(after) || /^\[[^\]]*\]$/.test(next)) return undefined;
    if (!header.hasNumber && !/^[A-Z[|-]/.test(next) && !(header.isOpen && /^\d/.test(next)))
      return undefined;
  }
  header.level = level;
  return after.replace(/^!/, '');
}

/** A word that more text follows, outside and inside the bracket of the timestamp. */
const WORD = /^[^ \t"('|]{1,119}(?=[ \t])/;
const WORD_IN_BRACKET = /^[^ \t"('|\]]{1,119}(?=[ \t\]])/;
/** `file.go:123`, `Message.java:826`, `pkg/file.rs:1`. */
const LOCATION = /.\.[A-Za-z][^.]{0,4}:\d{1,20}$/;
/** A Java class with its package: two dots or more. */
const QUALIFIED = /^(?:[\w$]{0,120}\.){2,60}[\w$]{0,120}(?<=[A-Za-z])$/;

/** Takes a word if the layout around it shows that it is a logger, a module or a source location. */
export function takeLogger(header: LineHeader, rest: string): string | undefined {
  const word = (header.isOpen ? WORD_IN_BRACKET : WORD).exec(rest)?.[0];
  if (word === undefined) return undefined;
  const after = rest.slice(word.length);
  const next = after.replace(/^[ \t]+(?:\*64 (?=- ))?/, '');
  const gap = after.length - next.length;
  const hasLevel = header.level !== undefined;
  // `[2017-11-09T02:12:24Z ERROR main]`.
  if (header.isOpen) return setComponent(header, word.replace(/^\//, ''), after);
  if (word.includes('=')) return takePair(header, word, after);
  // An Erlang node name precedes a process ID, or `emulator` for the runtime itself.
  if (word.includes('@') && /^(?:<\d|emulator )/.test(next)) {
    header.node = word;
    return after;
  }
  if (word.endsWith(':')) return takeLoggerWithColon(header, word.slice(0, -1), rest);
  if (!hasLevel && isTimed(header) && startsWithUppercaseLevel(next))
    return isMentioned(rest.slice(0, -next.length), next.replace(/^\w+/, '')) || levelInside(rest, 1)
      ? undefined
      : setComponent(header, word, after);
  if (/^-[ \t]/.test(next)) return takeLoggerBeforeDash(header, word, next.slice(1));
  if (header.component !== undefined)
    return hasLevel && LOCATION.test(word) && after[0] === '\t' ? after : undefined;
  if (!hasLevel) {
    // A source in its own column: `spid51      `.
    const isColumn = isTimed(header) && gap >= 4 && isIdentifier(word);
    return isColumn ? setComponent(header, word, after, true) : undefined;
  }
  if (/^:[ \t]/.test(next)) return setComponent(header, word, next.slice(1), true);
  const isTabbed = after[0] === '\t' && /[A-Z \t]/.test(charBefore(header, rest));
  if (isTabbed || (next[0] === '[' && isLoggerName(word))) return setComponent(header, word, after);
  const isSource = LOCATION.test(word) || QUALIFIED.test(word) || (gap >= 2 && isIdentifier(word));
  return isSource ? setComponent(header, word, after, !/^[[|-]/.test(next)) : undefined;
}

function setComponent(header: LineHeader, name: string, after: string, isLast = false): string {
  header.component ??= name;
  header.isComplete = isLast;
  return after;
}

/** `pid=12 tid=ab class=X INFO: `: pairs before the level. */
function takePair(header: LineHeader, pair: string, after: string): string | undefined {
  const pid = /^pid=(\d{0,10})/.exec(pair)?.[1];
  header.hasPairs ||= pid !== undefined;
  if (header.level !== undefined || !isTimed(header) || !header.hasPairs) return undefined;
  if (pid) header.pid ??= Number(pid);
  return after;
}

/** Monolog's `channel.LEVEL:`, cloud-init's `util.py[LEVEL]:`. */
const CHANNEL_AND_LEVEL = /^(.{1,120})(?:\.([A-Z]{2}[A-Za-z]{1,11})|\[([A-Z]{2}[A-Za-z]{1,11})\])$/;

function takeLoggerWithColon(header: LineHeader, name: string, rest: string): string | undefined {
  const after = rest.slice(name.length + 1);
  if (header.level === undefined) {
    const [, channel = '', dotted, bracketed] = CHANNEL_AND_LEVEL.exec(name) ?? [];
    header.level = levelNamed(dotted ?? bracketed);
    if (header.level !== undefined) return setComponent(header, channel, after, true);
    if (!isTimed(header)) return undefined;
    if (startsWithUppercaseLevel(after.trimStart())) return setComponent(header, name, after);
    if (!isLoggerName(name)) return undefined;
  } else if (header.component !== undefined) return undefined;
  if (name.includes(',')) return undefined;
  // A plain word stays in the message. So does `DB_PASSWORD: x`, whose value could not be masked without its name.
  const isPlain =
    /^[a-z]/.test(name) && !isLoggerName(name) && !header.hasPipes && header.bracketed === undefined;
  const isKept = isPlain || (!name.includes('.') && isSecretName(name));
  return setComponent(header, name, isKept ? rest : after, true);
}

function takeLoggerBeforeDash(header: LineHeader, name: string, after: string): string | undefined {
  if (header.level !== undefined)
    return header.component === undefined ? setComponent(header, name, after, true) : undefined;
  if (startsWithUppercaseLevel(after.trimStart())) return setComponent(header, name, after);
  return isTimed(header) && isLoggerName(name) ? setComponent(header, name, after, true) : undefined;
}
