import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { NODE } from '#experiments/preloads/languages';
import { policyFor } from '#experiments/preloads/policy';
import type { Answer, Report } from '#experiments/preloads/protocol';
import { encode, withPreload as withOption } from '#experiments/preloads/settings';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

const home = join(import.meta.dirname, '../../../dist/preloads');

export function withPreload(env: NodeJS.ProcessEnv, gate: string): NodeJS.ProcessEnv {
  const code = encode({ gate, owner: process.geteuid?.() ?? 0, launchers: '', service: '' });
  return { ...env, NODE_OPTIONS: withOption(NODE, env.NODE_OPTIONS ?? '', { home, code }) };
}

interface Ended {
  readonly status: number | string;
  readonly stdout: string;
  readonly stderr: string;
}

export function runProgram(
  [file = '', ...args]: readonly string[],
  cwd: string,
  env: NodeJS.ProcessEnv,
): Promise<Ended> {
  return new Promise((resolve) => {
    execFile(file, args, { cwd, env, maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve({ status: error ? (error.code ?? String(error.signal)) : 0, stdout, stderr }),
    );
  });
}

/** Runs a program with the preload, and gives its reports as it sent them. `wire.log` shows only a part of them. */
export async function reportsOf(
  argv: readonly string[],
  cwd: string,
  answer: (report: Report) => Answer = () => 'g',
  env: NodeJS.ProcessEnv = process.env,
): Promise<Ended & { reports: Report[] }> {
  const reports: Report[] = [];
  const path = join(temporaryFolder(), 'gate');
  const server = createServer((socket) =>
    createInterface(socket)
      .on('error', () => {})
      .on('line', (line) => {
        const report = JSON.parse(line);
        if (report.type === 'policy') socket.write(`${JSON.stringify(policyFor([cwd], report.runtime))}\n`);
        else socket.write(answer(reports[reports.push(report) - 1]));
      }),
  );
  await once(server.listen(path), 'listening');
  try {
    return { ...(await runProgram(argv, cwd, withPreload(env, path))), reports };
  } finally {
    server.close();
  }
}
