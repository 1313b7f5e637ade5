import { codeAt } from '../times/code-at.ts';
import { readAccessLog, readTaggedAccess } from './access-log.ts';
import { readAudit } from './audit.ts';
import { readAlb } from './aws-alb.ts';
import { readElb } from './aws-elb.ts';
import { readLambda } from './aws-lambda.ts';
import { readLogStream } from './aws-logs-tail.ts';
import { readVpcFlow } from './aws-vpc-flow.ts';
import { readCef } from './cef.ts';
import { readCephDump, readCephLine } from './ceph.ts';
import { readCompose } from './compose.ts';
import { readCorosync } from './corosync.ts';
import { readCouchbase } from './couchbase.ts';
import { readCrash } from './crash.ts';
import { readCri } from './cri.ts';
import { readCups } from './cups.ts';
import { readDmesg } from './dmesg.ts';
import { readStamped } from './docker-timestamps.ts';
import { readDotnetConsole } from './dotnet-console.ts';
import { isPriorityAt } from './envelopes/syslog-header.ts';
import { readErlangReport } from './erlang-report.ts';
import { readFluentd } from './fluentd.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import {
  readCustomPrefix,
  readIndented,
  readLevelPrefix,
  readParenthesizedPid,
  readPidPrefix,
  readTagPrefix,
  readWordPrefix,
  uptimeEnd,
} from './generic.ts';
import { readGin } from './gin.ts';
import { readGrep } from './grep.ts';
import { readHclog } from './hclog.ts';
import { readTimed, readUntimed } from './header/record.ts';
import { readHostLabel } from './host-label.ts';
import { readAlertLog, readClusterEvent } from './hpc.ts';
import { readJavaUtilLogging } from './java-util-logging.ts';
import { readJournaldExport } from './journald-export.ts';
import { looksLikeJson, readJson } from './json-lines.ts';
import { readKlog, readTorch } from './klog.ts';
import { readKubectlPrefix } from './kubectl-prefix.ts';
import { readKubernetesEvent } from './kubernetes-events.ts';
import { readLaunched } from './launchers.ts';
import { readRdkafka } from './librdkafka.ts';
import { readLog15 } from './log15.ts';
import { readLogcatBrief, readThreadTime, readTimedLogcat } from './logcat.ts';
import { readLogcli } from './logcli.ts';
import { readLogfmt } from './logfmt.ts';
import { readMinio } from './minio.ts';
import { readMysqlSlow } from './mysql-slow.ts';
import { readDeviceLine } from './network-device.ts';
import { readPapertrail } from './papertrail.ts';
import { readPostgres, readPostgresCsv } from './postgres.ts';
import { readRedis } from './redis.ts';
import { readStern } from './stern.ts';
import { readIsoSyslog, readSyslog, readSyslogPriority } from './syslog.ts';
import {
  COLON,
  EQUALS,
  isDigit,
  isLetter,
  isLower,
  isSpace,
  isUpper,
  LESS,
  MINUS,
  OPEN_BRACE,
  OPEN_BRACKET,
  SLASH,
  SPACE,
  skipSpaces,
  TAB,
  UNDERSCORE,
} from './text/chars.ts';
import { lettersEnd, levelBetween } from './text/levels.ts';
import { readTidb } from './tidb.ts';
import { readTornado } from './tornado.ts';
import { readUwsgi } from './uwsgi.ts';
import { readWeblogic } from './weblogic.ts';
import { readWebsphere } from './websphere.ts';
import { readXml } from './xml.ts';

/** Reads a line in whichever known format it is; undefined when it has no header that is known. The line's end must be trimmed. */
export function readLine(text: string, context: FormatContext): ReadResult {
  return readCommon(text, context) ?? readUncommon(text, context);
}

function readCommon(text: string, context: FormatContext): ReadResult {
  const c = codeAt(text, 0);
  if (isDigit(c)) return readDigit(text, context);
  if (c === OPEN_BRACE) return readJson(text, context);
  if (isLetter(c)) return readLetter(text, c, context);
  if (c === OPEN_BRACKET) return readBracket(text, context);
  if (c === SPACE) return readIndented(text, context);
  if (c === LESS) return readAngle(text, context);
  if (c === 40) return readParenthesizedPid(text, context);
  if (c === 35) return readWeblogicOrSlow(text, context);
  if (c === EQUALS) return readErlangReport(text, context);
  if (c === MINUS) return readCephDump(text) ?? readAlertLog(text, context);
  if (c === UNDERSCORE) return readJournaldExport(text);
  if (c === 47) return readCrash(text) ?? readGrep(text, context);
  if (c === 42 || c === 46) return readDeviceLine(text, context) ?? readGrep(text, context);
  return c === COLON ? readAccessLog(text, context) : undefined;
}

function readAngle(text: string, context: FormatContext): ReadResult {
  const second = codeAt(text, 1);
  if (isDigit(second)) return readSyslogPriority(text, context);
  return readXml(text, context) ?? readWeblogic(text, context) ?? readCrash(text);
}

function readWeblogicOrSlow(text: string, context: FormatContext): ReadResult {
  return codeAt(text, 1) === 35 ? readWeblogic(text, context) : readMysqlSlow(text, context);
}

function readDigit(text: string, context: FormatContext): ReadResult {
  if (context.time.readAt(text, 0)) return readTimedLine(text, context);
  return (
    readPidPrefix(text, 0, context) ??
    readRedis(text, context) ??
    readAccessLog(text, context) ??
    readClusterEvent(text, context) ??
    readPapertrail(text, context) ??
    readVpcFlow(text) ??
    readKubernetesEvent(text, context) ??
    readDeviceLine(text, context)
  );
}

function readBracket(text: string, context: FormatContext): ReadResult {
  const time = context.time;
  const second = codeAt(text, 1);
  if (second === OPEN_BRACE && looksLikeJson(text)) return readJson(text, context);
  if (time.readAt(text, 1)) {
    const closed = codeAt(text, time.end) === 93;
    if (closed && codeAt(text, 5) === 47) {
      const record = readTidb(text, context);
      if (record) return record;
    }
    const websphere = closed ? readWebsphere(text, time.end + 1, context) : undefined;
    return websphere ?? readTimed(text, closed ? time.end + 1 : time.end, !closed, context);
  }
  if (isDigit(second) || second === SPACE) {
    const uptime = uptimeEnd(text);
    if (uptime > 0) return readUntimed(text, uptime, context);
    const record = readDmesg(text) ?? readRedis(text, context);
    if (record) return record;
  }
  return readKubectlPrefix(text, context) ?? readCouchbase(text, context) ?? readUntimed(text, 0, context);
}

function readLetter(text: string, c: number, context: FormatContext): ReadResult {
  const second = codeAt(text, 1);
  if (isUpper(c)) {
    if (isDigit(second)) return readKlog(text, context) ?? readAccessLog(text, context);
    if (second === 44 && codeAt(text, 3) === OPEN_BRACKET) return readUntimed(text, 3, context);
    if (second === SLASH) return readLogcatBrief(text);
    if (second === SPACE && codeAt(text, 2) === OPEN_BRACKET) return readCups(text, context);
    if ((isLower(second) || second > 127) && context.time.readAt(text, 0))
      return readNamedTime(text, context);
    return readCapital(text, second, context);
  }
  return context.time.readAt(text, 0) ? readNamedTime(text, context) : readSmall(text, context);
}

function readNamedTime(text: string, context: FormatContext): ReadResult {
  const end = context.time.end;
  const next = codeAt(text, end + 1);
  const weekday = !isDigit(codeAt(text, skipSpaces(text, text.indexOf(' '))));
  const half = codeAt(text, end - 1) === 77;
  if (half) return readJavaUtilLogging(text, context) ?? readTimed(text, end, false, context);
  const plain =
    codeAt(text, end) === SPACE && (isLetter(next) || isDigit(next) || next === 45 || next === COLON);
  const maySyslog = !weekday || isPriorityAt(text, end + 1);
  if (maySyslog && plain && levelBetween(text, end + 1, lettersEnd(text, end + 1)) === undefined) {
    const record = readSyslog(text, context);
    if (record) return record;
  }
  if (next === OPEN_BRACKET) {
    const record = readCorosync(text, end, context);
    if (record) return record;
  }
  return readTimedLine(text, context);
}

/** Lines that begin with a capital: a level, a label, a crash. */
function readCapital(text: string, second: number, context: FormatContext): ReadResult {
  const shouted = isUpper(second);
  const dated = shouted || second === OPEN_BRACKET ? readLog15(text, context) : undefined;
  if (dated) return dated;
  if (shouted) {
    const record =
      readLevelPrefix(text, context) ??
      readLambda(text) ??
      readCef(text) ??
      readMinio(text) ??
      readAlertLog(text, context) ??
      readUntimed(text, 0, context);
    if (record) return record;
  }
  return (
    readGrep(text, context) ?? readCrash(text) ?? readLogfmtLine(text, context) ?? readCompose(text, context)
  );
}

function readSmall(text: string, context: FormatContext): ReadResult {
  return (
    readLevelPrefix(text, context) ??
    readDotnetConsole(text) ??
    readAlb(text, context) ??
    readHostLabel(text, context) ??
    readGrep(text, context) ??
    readWordPrefix(text, context) ??
    readCrash(text) ??
    readLogfmtLine(text, context) ??
    readCompose(text, context) ??
    readStern(text, context) ??
    readKubernetesEvent(text, context) ??
    readAccessLog(text, context)
  );
}

function readLogfmtLine(text: string, context: FormatContext): ReadResult {
  const equals = text.indexOf('=');
  if (equals <= 0 || equals > 64) return undefined;
  return (
    (text.startsWith('msg=audit(', equals + 1) || text.startsWith('type=') || text.startsWith('node=')
      ? readAudit(text, context)
      : undefined) ?? readLogfmt(text, context)
  );
}

/** A second try at a line in which no common header was found. */
export function readUncommon(text: string, context: FormatContext): ReadResult {
  const c = codeAt(text, 0);
  if (isSpace(c)) return isDigit(codeAt(text, skipSpaces(text, 0))) ? readLaunched(text, context) : undefined;
  if (isDigit(c))
    return readLaunched(text, context) ?? readHostLabel(text, context) ?? readCustomPrefix(text, context);
  const bracketed =
    c === OPEN_BRACKET
      ? (readTornado(text, context) ??
        readTorch(text, context) ??
        readGin(text, context) ??
        readUwsgi(text, context) ??
        readTaggedAccess(text, context))
      : undefined;
  return (
    bracketed ??
    readRdkafka(text) ??
    readLaunched(text, context) ??
    readCustomPrefix(text, context) ??
    readTagPrefix(text, context)
  );
}

/** Reads a line that begins with a timestamp (ending at `context.time.end`): the formats that have one in front, then the general grammar. */
export function readTimedLine(text: string, context: FormatContext): ReadResult {
  const end = context.time.end;
  const c = codeAt(text, end);
  if (c === SPACE || end === text.length) {
    const d = codeAt(text, end + 1);
    if (d === 115 && text.startsWith('std', end + 1)) {
      const record = readCri(text, end, context);
      if (record) return record;
    } else if (d === OPEN_BRACKET) {
      const record = readHclog(text, end, context);
      if (record) return record;
    }
    const stamped = readStamped(text, end, context);
    if (stamped !== undefined) return stamped;
    if (d === OPEN_BRACE) {
      const record = readLogcli(text, end, context);
      if (record) return record;
    }
    if (codeAt(text, 2) === MINUS || isSpace(d)) {
      const record = readThreadTime(text, end, context);
      if (record) return record;
    }
    const record = readBareBehindTime(text, end, d, context);
    if (record) return record;
  } else if (c === 44 && codeAt(text, end + 1) !== SPACE) {
    const record = readPostgresCsv(text, context);
    if (record) return record;
  } else if (c === TAB) {
    const record = readFluentd(text, end, context) ?? readPapertrail(text, context);
    if (record) return record;
  }
  return readPostgres(text, end, context) ?? readTimed(text, end, false, context);
}

/** Formats that go on behind the time with a bare word. */
function readBareBehindTime(text: string, pos: number, first: number, context: FormatContext): ReadResult {
  if (!isLetter(first) && !isDigit(first)) return undefined;
  if (codeAt(text, pos + 2) === 47) return readTimedLogcat(text, pos, context);
  const record = readCephLine(text, pos, context);
  if (record !== undefined || codeAt(text, 10) !== 84) return record;
  return (
    readElb(text, pos, context) ?? readIsoSyslog(text, pos, context) ?? readLogStream(text, pos, context)
  );
}
