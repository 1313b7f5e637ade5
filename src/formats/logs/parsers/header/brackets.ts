/**
 * Reads the bracketed parts of a header, which is the start of a log line before its message. Each `take`
 * function adds the token at the start of `rest` to the header and returns the text after it, or undefined if
 * the token belongs to the message. Length limits keep a long bracket in a message from being read as a
 * header field.
 */

import { closingBracket } from '#common/chars';
import { levelNamed, levelOfLetter } from '../text/levels.ts';
import {
  charBefore,
  isIdentifier,
  isLoggerName,
  isTimed,
  type LineHeader,
  startsWithUppercaseLevel,
  takeTime,
} from './header.ts';

/** `[123]`, `[123-1]`, `[pid 123]`, `[pid 123:tid 456]`, `[#123]`. */
const PROCESS =
  /^(?:(\d{1,10})(?:[-:][^A-Z.]{0,300})?|(?:pid|PID|[^A-Za-z\d])[^A-Za-z\d]{0,20}(\d{1,10})(?!\d)[^A-Z]{0,300})$/;

/** Takes a time, level, process, thread or logger in square brackets. */
export function takeSquareBrackets(header: LineHeader, rest: string): string | undefined {
  const afterTime = takeTime(header, rest.slice(1));
  if (afterTime !== undefined) {
    header.isOpen = !afterTime.startsWith(']');
    return header.isOpen ? afterTime : afterTime.slice(1);
  }
  const close = closingBracket(rest, 0);
  if (close < 0) return undefined;
  const [inner, after] = [rest.slice(1, close).trim(), rest.slice(close + 1)];
  if (inner === '' || (header.level === undefined && addLevel(header, inner, after))) return after;
  const [, plainPid, pid = plainPid] = PROCESS.exec(inner) ?? [];
  if (pid === undefined) return addName(header, inner, after) ? after : undefined;
  header.pid ??= Number(pid);
  return after;
}

/** `[WARN]`, `[W]`, Apache's `[proxy:error]`, and MySQL's `[System]`. False for anything else. */
function addLevel(header: LineHeader, inner: string, after: string): boolean {
  const [, module, word = inner] = (inner.length < 40 && /^(.{1,38}):([A-Za-z]{3,13})$/.exec(inner)) || [];
  const isSystem = inner === 'System' && after.startsWith(' [MY-');
  header.level = isSystem ? 'info' : (levelNamed(word) ?? levelOfLetter(word));
  if (header.level === undefined) return false;
  header.component ??= module;
  if (header.tokens === 0) header.isLevelFirst = true;
  return true;
}

/** The ID of the logging broker in a Kafka component name: `[KafkaServer id=0]`, `[ReplicaManager broker=1]`. */
const KAFKA_BROKER = /^[A-Z]\w{1,60} (?:id|broker|brokerId|nodeId|replicaId)=(\d{1,9})(?:,|$)/;
/**
 * A pool thread that is named after its node: `node-3-raft-7`, `broker-2/network-1`. It ends in a number, unlike a
 * thread that serves another node (`node-2-sender`). `worker` and `peer` rarely name the logging node.
 */
const NODE_THREAD =
  /^((?:node|host|server|broker|replica|member)[-_]?\d{1,4})[-_./: ][A-Za-z][\w.-]{0,30}[-_#]\d{1,4}$/;
/** The class in ZooKeeper's `QuorumPeer[myid=1]/0.0.0.0:2181:FastLeaderElection@774`. */
const CLASS_AND_LINE = /(?:^|:)([^:]{1,300})@\d[^@]{0,300}$/;

/** Adds a thread, a logger or a node. False if the name belongs to the message. */
function addName(header: LineHeader, inner: string, after: string): boolean {
  const { line, bracketed: logger } = header;
  const hasLevel = header.level !== undefined;
  if (inner.startsWith('client ') || (header.tokens === 0 && !isTimed(header) && !isIdentifier(inner)))
    return false;
  // A level is followed by at most a thread and a logger, or by Spring's application, thread and trace.
  if (hasLevel && ++header.bracketsAfterLevel > (header.hasDashes ? 3 : 2)) return false;
  if (hasLevel && line[0] === '[') header.node ??= KAFKA_BROKER.exec(inner)?.[1];
  // Elasticsearch names the node after the logger: `[time][WARN ][o.e.c.Coordinator] [es-1]`.
  const followsLogger =
    logger !== undefined &&
    header.bracketsAfterLevel === 2 &&
    isLoggerName(logger) &&
    !logger.includes(':') &&
    line[0] === '[' &&
    line.includes(`][${logger}`);
  if (followsLogger) header.node ??= isIdentifier(inner) ? inner : undefined;
  else if (/^(?:myid:|MY-|shard )/.test(inner)) {
    // ZooKeeper's member id. MySQL's error code and ScyllaDB's shard name no component.
    header.node ??= /^myid:(.+)/.exec(inner)?.[1];
    return true;
  }
  header.node ??= NODE_THREAD.exec(inner)?.[1];
  if (header.component !== undefined) header.isComplete = hasLevel && !after.startsWith(' - ');
  else if (logger === undefined || header.bracketsAfterLevel === 1)
    header.bracketed = (inner.includes('@') && CLASS_AND_LINE.exec(inner)?.[1]) || inner;
  return true;
}

/** `<Error>`, Erlang's `<0.223.0>` and `<0.223.0>@module:function:12`. */
export function takeAngleBrackets(header: LineHeader, rest: string): string | undefined {
  const close = closingBracket(rest, 0, 40);
  if (close < 0 || !isTimed(header)) return undefined;
  const after = rest.slice(close + 1);
  if (header.level === undefined) {
    header.level = levelNamed(rest.slice(1, close));
    if (header.level !== undefined) return after;
  }
  if (!/^<\d\./.test(rest)) return undefined;
  header.component ??= rest.slice(0, close + 1);
  header.isComplete = header.level !== undefined;
  return after.replace(/^@\S*/, '');
}

/** The level in braces, or braces before it: ClickHouse's `{query} <Error>`, Airflow's `{file.py:12} INFO`. */
export function takeBraces(header: LineHeader, rest: string): string | undefined {
  const close = closingBracket(rest, 0, 200);
  if (close < 0 || header.level !== undefined) return undefined;
  const [inner, next] = [rest.slice(1, close), rest.slice(close + 1).trimStart()];
  header.level = isTimed(header) ? levelNamed(inner) : undefined;
  if (header.level === undefined && !next.startsWith('<') && !startsWithUppercaseLevel(next))
    return undefined;
  if (inner.includes('.py:')) header.component ??= inner;
  return next;
}

/** pino-pretty's `(1234):` and `(api/1234 on host1):`. */
const PINO_PROCESS = /^\((?:([\w.@-]{1,60})\/)?(\d{1,10})(?: on ([\w.-]{1,80}))?\):/;

/** Parentheses after the level: a process, or the thread after a logger in brackets (`[org.jboss] (main) `). */
export function takeParentheses(header: LineHeader, rest: string): string | undefined {
  const close = closingBracket(rest, 0, 200);
  if (close < 0 || header.level === undefined) return undefined;
  const after = rest.slice(close + 1);
  const [process, component, pid, node] = PINO_PROCESS.exec(rest) ?? [];
  if (process !== undefined && header.tokens <= 2) {
    header.component ??= component;
    header.pid ??= Number(pid);
    header.node ??= node;
    header.isComplete = true;
    return after.slice(1);
  }
  if (charBefore(header, rest, 2) !== ']' || !/^[ \t]/.test(after)) return undefined;
  header.isComplete = !after.trimStart().startsWith(':');
  return after;
}
