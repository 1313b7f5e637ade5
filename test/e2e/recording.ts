import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI } from './built-program.ts';

export const RECORD = ['record', '--out', 'run', '--port', '0'];

/** Starts `dsdebug record` in a new folder. */
export function startRecording(args: readonly string[], files: Record<string, string> = {}) {
  const cwd = temporaryFolder(files);
  const child = spawn(process.execPath, [CLI, ...RECORD, ...args], { cwd });
  onTestFinished(() => void child.kill('SIGKILL'));
  let stderr = '';
  child.stderr.on('data', (chunk) => {
    stderr += chunk;
  });
  const ended = once(child, 'close').then(([status]) => ({ status, stderr }));
  return { cwd, child, ended };
}

export const manifestIn = (cwd: string, folder = '') =>
  JSON.parse(readFileSync(join(cwd, 'run', folder, 'dsdebug-recording.json'), 'utf8'));

export function isRunning(pid: string): boolean {
  try {
    return !readFileSync(`/proc/${pid.trim()}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}
