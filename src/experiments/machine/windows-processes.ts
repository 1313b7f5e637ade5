/**
 * Lists processes and ends process trees on Windows. Windows has no process groups, so descendants are found through
 * their parents, by the script in `windows-script.ts`.
 */

import { spawn } from 'node:child_process';
import { inSystem32, outputNow, outputOf } from './programs.ts';
import { DONE, holdScript, hostArguments, scriptFile } from './windows-script.ts';

export interface WindowsProcess {
  readonly parent: number;
  /** 0 if it is not known. */
  readonly createdMs: number;
  readonly line: string;
}

/** Tells a process from the others that have had its id. */
export interface Lifetime {
  readonly pid: number;
  /** The process was created between `fromMs` and `bornMs`. */
  readonly fromMs: number;
  readonly bornMs: number;
  /** When it was seen to have exited. */
  readonly untilMs: number | undefined;
}

/** Prints the same rows as the script's `list`, for a machine whose policy forbids scripts. */
const LIST_IN_POWERSHELL = `Get-CimInstance Win32_Process | % { $_.ProcessId, $_.ParentProcessId, 0, [uri]::EscapeDataString([string]$_.CommandLine) -join ' ' }; '${DONE}'`;

/** All processes by their ids. Empty if they cannot be listed. */
export async function listProcesses(): Promise<Map<number, WindowsProcess>> {
  const powerShell = inSystem32('WindowsPowerShell\\v1.0\\powershell.exe');
  const rows =
    (await runScript(['list'])) ??
    rowsOf(await outputOf(powerShell, ['-NoProfile', '-Command', LIST_IN_POWERSHELL]));
  return new Map(
    rows?.map((row) => {
      const [pid, parent, createdMs, line = ''] = row.split(' ');
      return [Number(pid), { parent: Number(parent), createdMs: Number(createdMs), line: unescape(line) }];
    }),
  );
}

/** Ends a process, if it still runs, and its descendants. @returns whether any was running */
export async function endTree(root: Lifetime): Promise<boolean> {
  const ended = await runScript(endWords(root));
  return ended === undefined ? taskkill(root) : ended.length > 0;
}

/** Like `endTree`, but synchronous. */
export function endTreeNow(root: Lifetime): void {
  const script = scriptFile();
  if (!(script && rowsOf(outputNow(inSystem32('cscript.exe'), hostArguments(script, endWords(root))))))
    taskkill(root);
}

/** Starts a shell that ends a tree once its input closes, which happens even if this process is killed. @returns a function that calls this off */
export function watchTree(root: Lifetime): () => void {
  const script = scriptFile();
  if (script === undefined) return () => {};
  // Paths are passed in variables, whose values the shell does not expand again.
  const words = ['"%HOST%"', ...hostArguments('"%SCRIPT%"', endWords(root))];
  const line = `"set /p line= & ${words.join(' ')}"`;
  try {
    const watcher = spawn(inSystem32('cmd.exe'), ['/d', '/v:off', '/s', '/c', line], {
      env: { ...process.env, HOST: inSystem32('cscript.exe'), SCRIPT: script },
      stdio: ['pipe', 'ignore', 'ignore'],
      // A child that is not detached would end with this process, or get its Ctrl-C.
      detached: true,
      windowsHide: true,
      windowsVerbatimArguments: true,
    }).on('error', () => {});
    const release = holdScript();
    return () => {
      watcher.kill();
      release();
    };
  } catch {
    // Node throws some failures to start, and emits others. The tree is still ended unless this process is killed.
    return () => {};
  }
}

function endWords({ pid, fromMs, bornMs, untilMs = Infinity }: Lifetime): string[] {
  return ['end', pid, fromMs, bornMs, untilMs].map(String);
}

/** The fallback without the script. `taskkill` finds descendants only through parents that still run. */
function taskkill({ pid, untilMs }: Lifetime): boolean {
  return (
    untilMs === undefined &&
    outputNow(inSystem32('taskkill.exe'), ['/F', '/T', '/PID', String(pid)]) !== undefined
  );
}

async function runScript(words: readonly string[]): Promise<string[] | undefined> {
  const script = scriptFile();
  if (script === undefined) return undefined;
  return rowsOf(await outputOf(inSystem32('cscript.exe'), hostArguments(script, words)));
}

/** Undefined unless the output is complete. */
function rowsOf(output: string | undefined): string[] | undefined {
  const rows = output?.trim().split(/\r?\n/);
  return rows?.pop() === DONE ? rows : undefined;
}
