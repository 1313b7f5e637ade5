/**
 * Handles the prefixes and roots of Windows paths (drives, shares and `\\?\`), so that globs do not take them for
 * wildcards.
 */

const LONG_SHARE = /^[\\/]{2}[?.][\\/]UNC[\\/]/i;
const LONG_DRIVE = /^[\\/]{2}[?.][\\/](?=[a-z]:[\\/])/i;
/** A drive, a share, or a device such as `//?/Volume{…}`. */
const ROOT = /^(?:[a-z]:|\/\/[^/]{1,255}\/[^/]{1,255})/i;

/** `C:\logs` for `\\?\C:\logs`, and `\\nas\logs` for `\\?\UNC\nas\logs`. Node.js opens long paths without the prefix. */
export function withoutLongPrefix(path: string): string {
  return path.replace(LONG_SHARE, '\\\\').replace(LONG_DRIVE, '');
}

/** The root of a path with forward slashes, which has no wildcards and which `..` does not leave, and the rest. */
export function splitRoot(path: string): [root: string, rest: string] {
  const root = ROOT.exec(path)?.[0] ?? '';
  return [root, path.slice(root.length)];
}
