import { accessLogFormat, taggedAccessLogFormat } from './access-log.ts';
import { auditFormat } from './audit.ts';
import { awsAlbFormat } from './aws-alb.ts';
import { awsElbFormat } from './aws-elb.ts';
import { awsLambdaFormat } from './aws-lambda.ts';
import { awsLogsTailFormat } from './aws-logs-tail.ts';
import { awsVpcFlowFormat } from './aws-vpc-flow.ts';
import { cefFormat } from './cef.ts';
import { cephDumpFormat, cephFormat } from './ceph.ts';
import { composeFormat } from './compose.ts';
import { corosyncFormat } from './corosync.ts';
import { couchbaseFormat } from './couchbase.ts';
import { crashFormat } from './crash.ts';
import { criFormat } from './cri.ts';
import { cupsFormat } from './cups.ts';
import { createLineParser } from './dispatch.ts';
import { dmesgFormat } from './dmesg.ts';
import { dockerTimestampsFormat } from './docker-timestamps.ts';
import { dotnetConsoleFormat } from './dotnet.ts';
import { erlangReportFormat } from './erlang-report.ts';
import { fluentdFormat } from './fluentd.ts';
import type { FormatContext, LogFormat } from './format.ts';
import {
  bracketedTimeFormat,
  customPrefixFormat,
  indentedFormat,
  levelFirstFormat,
  levelPrefixFormat,
  parenthesizedPidFormat,
  pidPrefixFormat,
  tagPrefixFormat,
  timeFirstFormat,
  wordPrefixFormat,
} from './generic.ts';
import { ginFormat } from './gin.ts';
import { grepFormat } from './grep.ts';
import { hclogFormat } from './hclog.ts';
import { addressLabelFormat, hostLabelFormat } from './host-label.ts';
import { hpcAlertFormat, hpcEventFormat } from './hpc.ts';
import { javaUtilLoggingFormat } from './java-util-logging.ts';
import { journaldExportFormat } from './journald-export.ts';
import { jsonLinesFormat } from './json-lines.ts';
import { klogFormat, pytorchFormat } from './klog.ts';
import { kubectlPrefixFormat } from './kubectl-prefix.ts';
import { kubernetesEventsFormat } from './kubernetes-events.ts';
import { daprFormat, mpirunFormat, pm2Format, rayFormat, srunFormat } from './launchers.ts';
import { librdkafkaFormat } from './librdkafka.ts';
import { log15Format } from './log15.ts';
import { logcatBriefFormat, logcatThreadTimeFormat, logcatTimeFormat } from './logcat.ts';
import { logcliFormat } from './logcli.ts';
import { logfmtFormat } from './logfmt.ts';
import { minioFormat } from './minio.ts';
import { mysqlSlowFormat } from './mysql-slow.ts';
import { networkDeviceFormat } from './network-device.ts';
import { papertrailFormat, papertrailLongIdFormat } from './papertrail.ts';
import { postgresCsvFormat, postgresFormat } from './postgres.ts';
import { redisFormat } from './redis.ts';
import { rubyLoggerFormat } from './ruby-logger.ts';
import { sternFormat } from './stern.ts';
import { isoSyslogFormat, prioritySyslogFormat, syslogFormat } from './syslog.ts';
import { tidbFormat } from './tidb.ts';
import { tornadoFormat } from './tornado.ts';
import { uwsgiFormat } from './uwsgi.ts';
import { weblogicFormat } from './weblogic.ts';
import { websphereFormat } from './websphere.ts';
import { log4jXmlFormat, xmlFormat } from './xml.ts';

/**
 * All line formats. A line is offered to those whose `lead` matches, in this order, and the first result wins.
 * The order matters only where two formats could take the same line: the more specific one comes first.
 */
export const FORMATS: readonly LogFormat[] = [
  // Lines that start with a timestamp.
  javaUtilLoggingFormat,
  syslogFormat,
  corosyncFormat,
  criFormat,
  hclogFormat,
  dockerTimestampsFormat,
  logcliFormat,
  logcatThreadTimeFormat,
  logcatTimeFormat,
  cephFormat,
  awsElbFormat,
  isoSyslogFormat,
  awsLogsTailFormat,
  postgresCsvFormat,
  fluentdFormat,
  papertrailLongIdFormat,
  tidbFormat,
  websphereFormat,
  postgresFormat,
  // These two take all remaining lines with a leading timestamp.
  timeFirstFormat,
  bracketedTimeFormat,

  // Lines with a distinctive start.
  jsonLinesFormat,
  klogFormat,
  pidPrefixFormat,
  redisFormat,
  prioritySyslogFormat,
  log4jXmlFormat,
  xmlFormat,
  weblogicFormat,
  mysqlSlowFormat,
  erlangReportFormat,
  cephDumpFormat,
  journaldExportFormat,
  rubyLoggerFormat,
  logcatBriefFormat,
  cupsFormat,
  log15Format,
  levelPrefixFormat,
  dotnetConsoleFormat,
  awsAlbFormat,
  awsLambdaFormat,
  cefFormat,
  minioFormat,
  hpcAlertFormat,
  dmesgFormat,
  kubectlPrefixFormat,
  couchbaseFormat,
  parenthesizedPidFormat,
  librdkafkaFormat,

  // Lines that start with any level, word or number.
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
  kubernetesEventsFormat,
  accessLogFormat,

  // Rare formats, tried only if no common one matches.
  hpcEventFormat,
  papertrailFormat,
  awsVpcFlowFormat,
  networkDeviceFormat,
  tornadoFormat,
  pytorchFormat,
  ginFormat,
  uwsgiFormat,
  taggedAccessLogFormat,
  pm2Format,
  mpirunFormat,
  srunFormat,
  rayFormat,
  daprFormat,
  addressLabelFormat,

  // Last resort: an unknown prefix before a timestamp.
  customPrefixFormat,
  tagPrefixFormat,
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
