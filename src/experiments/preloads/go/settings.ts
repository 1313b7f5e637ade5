/** Reads the settings that `go env -w` has stored, so that dsdebug can add a flag without losing the user's own. */

import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/**
 * The file is in Go's `os.UserConfigDir`. `flags` is the file's `GOFLAGS`, which an environment variable of that name
 * would override.
 */
export function readGoSettings({ GOENV, APPDATA = '', XDG_CONFIG_HOME }: NodeJS.ProcessEnv): {
  text: string;
  flags: string;
} {
  const folders: Partial<Record<NodeJS.Platform, string>> = {
    win32: APPDATA,
    darwin: join(homedir(), 'Library/Application Support'),
  };
  const path =
    GOENV || join(folders[process.platform] ?? (XDG_CONFIG_HOME || join(homedir(), '.config')), 'go/env');
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  return { text, flags: /^GOFLAGS=(.{0,4096})/m.exec(text)?.[1] ?? '' };
}
