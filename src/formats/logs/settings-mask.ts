/** Decides how the lines of a file of settings are masked, where a name alone can show that its value is a secret. */

import { maskSettingLine } from '#common/safety/mask-settings';
import { REDACTED } from '#common/safety/secrets/redaction';
import type { LogFile } from './event.ts';
import { isNonLog } from './non-logs.ts';

export type LineMask = (text: string) => string;

/** Files that exist to hold passwords, and tell them from other words only by their position. */
const PASSWORD_FILE = /(?:^|\/)[._]?(?:pgpass(?:\.conf)?|netrc|htpasswd)$/;

/**
 * The mask for a file's lines. Undefined for a log, and for a file of cluster state such as the output of
 * `kubectl get`.
 */
export function settingsMask(file: LogFile): LineMask | undefined {
  if (file.state) return undefined;
  if (PASSWORD_FILE.test(file.name)) return (text) => (text.trim() === '' ? text : REDACTED);
  return isNonLog(file, file.name) ? maskSettingLine : undefined;
}
