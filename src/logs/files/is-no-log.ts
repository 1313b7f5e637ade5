import type { LogFile } from '../event.ts';
import { fileHead } from '../formats/probe/file-ends.ts';
import { isStatusReport } from '../states/status-report.ts';

/** Settings, notes, code and keys, by their ending or by the folder of a support bundle that they are in. */
const OTHER =
  /\.(?:conf|cfg|cnf|config|ini|toml|ya?ml|properties|env|hcl|tf|service|md|rst|html?|css|[cm]?js|ts|py|rb|go|rs|java|sh|sql|pem|crt|key|prom)$|(?:^|\/)(?:etc|proc|sys)\/|(?:^|\/)(?:README|LICENSE|Dockerfile|Makefile)[^/]{0,20}$/i;
/** The text format of Prometheus. */
const METRICS = /^# (?:HELP|TYPE) \w/;
const CLOCK = /\d\d:\d\d:\d\d|(?<![\w.])1\d{9}/;
/** The share of its first lines that have a time in a log, which may bear any name: `etcd.service`, `mail.example.sh`. */
const TIMED_SHARE = 0.25;

/**
 * Whether a text that lies among logs is something else. Settings and notes name every failure that there is, and none of
 * them has happened.
 * @param name its path below the folder that holds all files
 */
export function isNoLog(file: Pick<LogFile, 'path' | 'bytes' | 'content'>, name: string): boolean {
  if (/\.log$/.test(name) || isStatusReport(file)) return false;
  const head = fileHead(file);
  if (!OTHER.test(name)) return METRICS.test(head);
  const lines = head.split('\n').filter((line) => line.trim() !== '');
  return lines.filter((line) => CLOCK.test(line)).length < lines.length * TIMED_SHARE;
}
