import { isSecretName } from '../../../common/safety/secrets/secret-names.ts';
import { roleOfKey } from '../json/keys.ts';

/** The columns of a table. */
export interface TableHeader {
  /**
   * `export`: has a time and a message column. `w3c`: declared by `#Fields`. `unknown`: read as plain text.
   */
  kind: 'export' | 'w3c' | 'unknown';
  /** Line number of the header row. */
  line: number;
  separator: string;
  /** As written, without quotes and padding. */
  names: readonly string[];
  /** The names in the spelling of structured records: `Log Level` is `log_level`. */
  keys: readonly string[];
  /** Index of the message column, or -1. */
  message: number;
  /** Indexes of the columns that may hold the time, most reliable first. */
  times: readonly number[];
  /** Indexes of the columns whose name marks a secret. */
  secrets: readonly number[];
}

/** Names of the message column: first those that log stores use for the whole logged line. */
const MESSAGE_KEYS = [
  /^(?:_raw|line|content|@?message|log|body|textpayload)$/,
  /^(?:msg|text|text_payload|(?:log|short|rendered|formatted)_?message|log_line|event\.original)$/,
  /^(?:description|event)$/,
];

/** Describes the columns with the given names. */
export function createHeader(names: readonly string[], separator: string, line: number): TableHeader {
  const keys = names.map(columnKey);
  const indexes = [...keys.keys()];
  const roles = keys.map(roleOfKey);
  const times = indexes
    .filter((i) => roles[i]?.role === 'time')
    .sort((a, b) => (roles[a]?.rank ?? 0) - (roles[b]?.rank ?? 0));
  const message =
    MESSAGE_KEYS.map((pattern) => keys.findIndex((key) => pattern.test(key))).find((i) => i >= 0) ?? -1;
  const secrets = indexes.filter((i) => isSecretName(names[i] ?? ''));
  const kind = message >= 0 && times.length > 0 ? 'export' : 'unknown';
  return { kind, line, separator, names, keys, message, times, secrets };
}

/** Drops a note such as `(UTC)`, and the `@` that CloudWatch and Datadog put before any name. */
function columnKey(name: string): string {
  const key = name
    .toLowerCase()
    .replace(/ ?[([][^()[\]]{0,40}[)\]]$/, '')
    .replace(/[\s/-]+/g, '_');
  return roleOfKey(key) === undefined ? key.replace(/^@/, '') : key;
}
