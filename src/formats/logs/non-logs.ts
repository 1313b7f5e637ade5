import type { Located } from '../files/content.ts';
import { fileHead } from './parsers/probe/file-ends.ts';

/** Configuration, notes, code and keys, by extension or by their folder in a support bundle. */
const NON_LOG_NAME =
  /\.(?:conf|cfg|cnf|config|ini|toml|ya?ml|properties|env|hcl|tf|service|md|rst|html?|css|[cm]?js|ts|py|rb|go|rs|java|sh|sql|pem|crt|key|prom)$|(?:^|\/)(?:etc|proc|sys)\/|(?:^|\/)(?:README|LICENSE|Dockerfile|Makefile)[^/]{0,20}$/i;
/** Settings and manifests in JSON: `package.json`, `tsconfig.base.json`, `appsettings.json`, `.eslintrc.json`. */
const SETTINGS_NAME =
  /(?:(?:^|\/)(?:package|composer|\.[\w-]{1,40})|config|settings|manifest|schema|-lock)(?:\.[\w-]{1,40})?\.json[c5]?$/i;
/** Hidden files without an extension, and the variants of `.env`: `.npmrc`, `.env.local`. */
const DOTFILE_NAME = /(?:^|\/)\.(?:[\w-]{1,40}|env\.[\w.-]{1,40})$/;
/** The text format of Prometheus. */
const METRICS = /^# (?:HELP|TYPE) \w/;
const CLOCK = /\d\d:\d\d:\d\d|(?<![\w.])1\d{9}/;
/** A file is a log if this share of its first lines has a time, whatever its name: `etcd.service`, `mail.example.sh`. */
const TIMED_SHARE = 0.25;

/**
 * Whether a text file is not a log. Configuration and notes mention failures that never happened.
 * @param name its path below the folder that holds all files
 */
export function isNonLog(file: Located, name: string): boolean {
  if (/\.log$/.test(name)) return false;
  const head = fileHead(file);
  if (![NON_LOG_NAME, SETTINGS_NAME, DOTFILE_NAME].some((pattern) => pattern.test(name)))
    return METRICS.test(head);
  const lines = head.split('\n').filter((line) => line.trim() !== '');
  return lines.filter((line) => CLOCK.test(line)).length < lines.length * TIMED_SHARE;
}
