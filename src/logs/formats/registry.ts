import { accessLogFormat, taggedAccessLogFormat } from './access-log.ts';
import { auditFormat } from './audit.ts';
import { awsLambdaFormat, awsLogsTailFormat, awsVpcFlowFormat } from './aws.ts';
import { cefFormat } from './cef.ts';
import { cephDumpFormat } from './ceph.ts';
import { composeFormat } from './compose.ts';
import { crashFormat } from './crash.ts';
import { customPrefixFormat, labeledRecordFormat } from './custom-prefix.ts';
import { createLineParser } from './dispatch.ts';
import { dockerTimestampsFormat } from './docker-timestamps.ts';
import { dotnetConsoleFormat } from './dotnet.ts';
import { fluentdFormat } from './fluentd.ts';
import type { FormatContext, LogFormat } from './format.ts';
import {
  bracketedTimeFormat,
  indentedFormat,
  levelFirstFormat,
  levelPrefixFormat,
  pidPrefixFormat,
  tagPrefixFormat,
  timeFirstFormat,
  wordPrefixFormat,
} from './generic.ts';
import { githubActionsFormat } from './github-actions.ts';
import { grepFormat } from './grep.ts';
import { hclogFormat } from './hclog.ts';
import { addressLabelFormat, hostLabelFormat, srunFormat } from './host-label.ts';
import { hpcAlertFormat } from './hpc.ts';
import { javaUtilLoggingFormat } from './java-util-logging.ts';
import { journaldExportFormat } from './journald-export.ts';
import { jsonLinesFormat } from './json-lines.ts';
import { klogFormat, pytorchFormat } from './klog.ts';
import { librdkafkaFormat } from './librdkafka.ts';
import { logcliFormat } from './logcli.ts';
import { logfmtFormat } from './logfmt.ts';
import { mcpFormat } from './mcp.ts';
import { minioFormat } from './minio.ts';
import { mysqlSlowFormat } from './mysql-slow.ts';
import { ncclFormat } from './nccl.ts';
import { postgresCsvFormat, postgresFormat } from './postgres.ts';
import { progressBarFormat } from './progress-bar.ts';
import { redisFormat } from './redis.ts';
import { APPLICATION_ROWS } from './rows/applications.ts';
import { COLLECTOR_ROWS } from './rows/collectors.ts';
import { REQUEST_ROWS } from './rows/requests.ts';
import { compileRow, type FormatRow } from './rows/row.ts';
import { SYSTEM_ROWS } from './rows/systems.ts';
import { sternFormat } from './stern.ts';
import { isoSyslogFormat, prioritySyslogFormat, syslogFormat } from './syslog.ts';
import { tidbFormat } from './tidb.ts';
import { weblogicFormat } from './weblogic.ts';
import { log4jXmlFormat, xmlFormat } from './xml.ts';

/** The formats that are data. A row needs no entry below. */
export const ROWS: readonly FormatRow[] = [
  ...COLLECTOR_ROWS,
  ...SYSTEM_ROWS,
  ...APPLICATION_ROWS,
  ...REQUEST_ROWS,
];

/**
 * All line formats. A line is offered to those whose `lead` matches, in this order, and the first result wins.
 * Formats with `after` never compete with those without it.
 */
export const FORMATS: readonly LogFormat[] = [
  // A timestamp with a month name. Syslog would take the class name after `AM` for a host.
  javaUtilLoggingFormat,
  syslogFormat,
  // A distinctive start.
  jsonLinesFormat,
  klogFormat,
  pidPrefixFormat,
  redisFormat,
  prioritySyslogFormat,
  mysqlSlowFormat,
  cephDumpFormat,
  journaldExportFormat,
  awsLambdaFormat,
  cefFormat,
  minioFormat,
  librdkafkaFormat,
  ncclFormat,
  fluentdFormat,
  postgresCsvFormat,
  tidbFormat,
  githubActionsFormat,
  mcpFormat,
  // Angle brackets, from the most specific to the least.
  log4jXmlFormat,
  xmlFormat,
  weblogicFormat,

  ...ROWS.filter(({ isLate }) => !isLate).map(compileRow),

  // General formats, which start with any level, word or number. The more specific comes first.
  levelPrefixFormat,
  dotnetConsoleFormat,
  hpcAlertFormat,
  levelFirstFormat,
  indentedFormat,
  hostLabelFormat,
  crashFormat,
  grepFormat,
  wordPrefixFormat,
  auditFormat,
  logfmtFormat,
  composeFormat,
  sternFormat,
  accessLogFormat,
  // Docker's timestamp can precede any line, so only hclog's full header is tried before it.
  hclogFormat,
  dockerTimestampsFormat,
  logcliFormat,

  // Rare formats, which the lines of common ones should not pay for, and those that Docker's timestamp may wrap.
  ...ROWS.filter(({ isLate }) => isLate).map(compileRow),
  awsVpcFlowFormat,
  pytorchFormat,
  taggedAccessLogFormat,

  // Any word after the timestamp, or any number before a colon.
  isoSyslogFormat,
  awsLogsTailFormat,
  postgresFormat,
  srunFormat,
  addressLabelFormat,

  // Last resort: a timestamp in any other layout.
  timeFirstFormat,
  bracketedTimeFormat,
  tagPrefixFormat,
  progressBarFormat,
  labeledRecordFormat,
  customPrefixFormat,
];

/** Parses a line without trailing white space. Undefined if it has no known header. */
export const readLine: FormatContext['readLine'] = createLineParser(FORMATS);

const BY_NAME = new Map(FORMATS.map((format) => [format.name, format]));
/** The latest lookup. It is repeated for every line, and a file rarely changes its format. */
let lastName = '';
let lastFormat: LogFormat | undefined;

/** The format with this name, for its rules on records of several lines. */
export function formatNamed(name: string): LogFormat | undefined {
  if (name !== lastName) {
    lastName = name;
    lastFormat = BY_NAME.get(name);
  }
  return lastFormat;
}
