/** Node.js lets a script under `--permission` read its preloads, but not code on the command line, which then does not start. */

export const PERMISSION = '--permission';
export const EVAL_OPTIONS = ['-e', '-p', '-pe', '--eval', '--print'];

export function refusesPreload(argv: readonly unknown[]): boolean {
  return (
    argv.includes(PERMISSION) &&
    argv.some((word) => EVAL_OPTIONS.includes(String(word).split('=', 1)[0] ?? ''))
  );
}
