/**
 * Lists the line formats in the order in which they are tried, and builds `readLine` from the list. A row is
 * a format that is declared as a regular expression (`rows/row.ts`). An envelope is what another program puts
 * around a log line, such as a syslog header.
 */

import { CEPH_DUMP_ROW } from './ceph.ts';
import { CI_FORMATS } from './ci.ts';
import { crashFormat } from './crash.ts';
import { customPrefixFormat } from './custom-prefix.ts';
import { createLineParser } from './dispatch.ts';
import { dockerTimestampsFormat } from './docker-timestamps.ts';
import type { FormatContext, LogFormat } from './format.ts';
import { grepFormat } from './grep.ts';
import { hostLabelFormat, srunFormat } from './host-label.ts';
import { indentedFormat } from './indented.ts';
import { jsonLinesFormat } from './json-lines.ts';
import { logcliFormat } from './logcli.ts';
import { logfmtFormat } from './logfmt.ts';
import { mcpFormat } from './mcp.ts';
import { postgresFormat } from './postgres.ts';
import { progressBarFormat } from './progress-bar.ts';
import { APPLICATION_ROWS } from './rows/applications.ts';
import { COLLECTOR_ROWS } from './rows/collectors.ts';
import { LABELED_RECORD_ROW, LEVEL_FIRST_ROWS, TIME_FIRST_ROWS } from './rows/generic.ts';
import { MULTILINE_ROWS } from './rows/multiline.ts';
import { PREFIX_ROWS } from './rows/prefixes.ts';
import { REQUEST_ROWS } from './rows/requests.ts';
import { compileRow, type FormatRow } from './rows/row.ts';
import { SERVER_ROWS } from './rows/servers.ts';
import { SYSTEM_ROWS } from './rows/systems.ts';
import { isoSyslogFormat, prioritySyslogFormat, syslogFormat } from './syslog.ts';
import { wireFormat } from './wire.ts';
import { log4jXmlFormat, xmlFormat } from './xml.ts';

/**
 * All line formats, from the most distinctive to the least. A line is offered to them in this order, and the first
 * result wins. A new row needs no entry here.
 */
export const FORMATS: readonly LogFormat[] = [
  // Structured records, and envelopes, which may hold a line of any later format.
  jsonLinesFormat,
  wireFormat,
  syslogFormat,
  prioritySyslogFormat,
  ...COLLECTOR_ROWS,
  ...CI_FORMATS,
  dockerTimestampsFormat,
  logcliFormat,
  // The layouts of products.
  ...APPLICATION_ROWS,
  ...SERVER_ROWS,
  ...SYSTEM_ROWS,
  ...REQUEST_ROWS,
  ...MULTILINE_ROWS,
  CEPH_DUMP_ROW,
  mcpFormat,
  log4jXmlFormat,
  xmlFormat,
  // Layouts that start with any level, word or number.
  ...LEVEL_FIRST_ROWS,
  indentedFormat,
  hostLabelFormat,
  crashFormat,
  grepFormat,
  logfmtFormat,
  isoSyslogFormat,
  ...PREFIX_ROWS,
  postgresFormat,
  srunFormat,
  // A timestamp in any other layout.
  ...TIME_FIRST_ROWS,
  progressBarFormat,
  LABELED_RECORD_ROW,
  customPrefixFormat,
].map((format: LogFormat | FormatRow) => ('pattern' in format ? compileRow(format) : format));

/** Parses a line without trailing white space. Undefined if it has no known header. */
export const readLine: FormatContext['readLine'] = createLineParser(FORMATS);

const BY_NAME = new Map(FORMATS.map((format) => [format.name, format]));

/** The format with this name, for its rules on records of several lines. */
export function formatNamed(name: string): LogFormat | undefined {
  return BY_NAME.get(name);
}
