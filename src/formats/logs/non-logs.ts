/**
 * Recognizes text files that are not logs, such as documents, configuration and code, so that a search of a
 * folder can skip them.
 */
import type { Located } from '../files/content.ts';
import { fileHead } from './parsers/probe/file-ends.ts';

/** Documents, which may quote any log: `runbook.md`, `CHANGELOG`, `README.txt`. */
const DOCUMENT_NAME =
  /\.(?:md|mdx|markdown|rst|adoc|asciidoc|tex|ipynb)$|(?:^|\/)(?:README|LICENSE|CHANGELOG|CONTRIBUTING)(?:\.txt)?$/i;
/** Configuration, code, pages and keys, by their extension. */
const SOURCE_NAME =
  /\.(?:conf|cfg|cnf|config|ini|toml|ya?ml|properties|env|hcl|tf|service|html?|s?css|svg|map|lock|[cm]?[jt]sx?|vue|py|rb|go|rs|java|kts?|scala|gradle|[ch](?:pp)?|cc|cs|php|swift|exs?|erl|lua|proto|sh|ps1|sql|patch|diff|snap|pem|crt|key|prom)$/i;
/** Configuration, code and documents, by their name or by their folder in a project or a support bundle. */
const SOURCE_PLACE =
  /(?:^|\/)(?:etc|proc|sys|docs?)\/|(?:^|\/)(?:README|LICENSE|Dockerfile|Makefile)[^/]{0,20}$/i;
/** Settings and manifests in JSON: `package.json`, `tsconfig.base.json`, `appsettings.json`, `.eslintrc.json`. */
const SETTINGS_NAME =
  /(?:(?:^|\/)(?:package|composer|\.[\w-]{1,40})|config|settings|manifest|schema|-lock)(?:\.[\w-]{1,40})?\.json[c5]?$/i;
/** Hidden files without an extension, and the variants of `.env`: `.npmrc`, `.env.local`. */
const DOTFILE_NAME = /(?:^|\/)\.(?:[\w-]{1,40}|env\.[\w.-]{1,40})$/;
/** The text format of Prometheus. */
const METRICS = /^# (?:HELP|TYPE) \w/;
const CLOCK = /\d\d:\d\d:\d\d|(?<![\w.])1\d{9}/;
/**
 * A time counts only within this many characters of a line's start, since minified code has a time somewhere.
 */
const MAX_HEADER_CHARS = 1_000;
/**
 * A file named like configuration or code (`etcd.service`, `mail.example.sh`) is still a log if its first
 * line, and this share of its first lines, have a time.
 */
const TIMED_SHARE = 0.25;

/** Whether a path is that of a document. Its examples of logs, objects and metrics are not those of any system. */
export function isDocumentName(path: string): boolean {
  return DOCUMENT_NAME.test(path.replaceAll('\\', '/'));
}

/**
 * Whether a text file is not a log. Configuration and code mention failures that never happened.
 * @param name its path below the folder that holds all files
 */
export function isNonLog(file: Located, name: string): boolean {
  if (/\.log$/.test(name)) return false;
  const head = fileHead(file);
  if (![SOURCE_NAME, SOURCE_PLACE, SETTINGS_NAME, DOTFILE_NAME].some((pattern) => pattern.test(name)))
    return METRICS.test(head);
  // The notes of journalctl, such as `-- Boot 3f2a --`, are no records.
  const lines = head.split('\n').filter((line) => line.trim() !== '' && !/^-- .* --$/.test(line));
  const areTimed = lines.map((line) => CLOCK.test(line.slice(0, MAX_HEADER_CHARS)));
  return areTimed[0] === false || areTimed.filter(Boolean).length < lines.length * TIMED_SHARE;
}
