import { execFileSync } from 'node:child_process';
import { Readable } from 'node:stream';
import { vi } from 'vitest';
import { main } from '#app/commands/main';
import { closeMemory } from '#memory/connection';
import { type ProcessSettings, within } from './process-settings.ts';

/**
 * Runs `dsdebug ARGS` in this process, with `input` on standard input. `serve`, `memory export` to standard output and
 * `memory create --content -` use the real file descriptors, so they need the built program.
 */
export async function runCommand(
  args: readonly string[],
  { input = '', ...settings }: ProcessSettings & { input?: string | Buffer | Readable } = {},
): Promise<{ status: number; stdout: string; stderr: string }> {
  const output = { stdout: '', stderr: '' };
  const capture = (stream: keyof typeof output) =>
    vi.spyOn(process[stream], 'write').mockImplementation((text) => {
      output[stream] += text;
      return true;
    });
  const stdin =
    input instanceof Readable ? input : Readable.from([Buffer.from(input)], { objectMode: false });
  const spies = [
    capture('stdout'),
    capture('stderr'),
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(stdin),
  ];
  try {
    const status = await within(settings, () => main(args));
    return { status, ...output };
  } finally {
    for (const spy of spies) spy.mockRestore();
    await closeMemory();
  }
}

/** The arguments that a real shell makes of some text, with all its quoting and substitutions. */
export function shellWords(text: string, cwd: string): string[] {
  const printed = execFileSync('sh', ['-c', `printf '%s\\0' ${text}`], { cwd, encoding: 'utf8' });
  return printed.split('\0').slice(0, -1);
}
