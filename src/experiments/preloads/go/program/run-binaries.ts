/** Runs kept test binaries, and prints what `go test` would. */

import { stdout } from 'node:process';
import type { Binary, Build } from './build.ts';
import { run } from './processes.ts';

const NO_TESTS = 'testing: warning: no tests to run\n';

/** @returns the exit status */
export async function runBinaries(build: Build, given: NodeJS.ProcessEnv): Promise<number> {
  const { binaries, showsPasses, stopsAtFailure, parallel } = build;
  const isStreamed = showsPasses && (binaries.length === 1 || parallel === 1);
  const waiting = [...binaries];
  let hasFailed = false;
  const runOne = async ({ path, args, folder, importPath }: Binary): Promise<void> => {
    const env = { ...given, PATH: `${build.ownRoot}/bin:${given.PATH}`, PWD: folder };
    const startMs = performance.now();
    const { output, status, signal } = await run(
      [path, ...args],
      { folder, env },
      (text) => isStreamed && stdout.write(text),
    );
    const summary = `${importPath}\t${((performance.now() - startMs) / 1_000).toFixed(3)}s`;
    const isShown = showsPasses || status !== 0;
    const lines = [
      ...(isShown && output !== '' && !output.endsWith('\n') ? [''] : []),
      ...(signal ? [`signal: ${signal.toLowerCase()}`] : []),
      ...(status && (output === '' || !build.hasList) ? [`exit status ${status}`] : []),
      status === 0
        ? `ok  \t${summary}${output.includes(NO_TESTS) ? ' [no tests to run]' : ''}`
        : `FAIL\t${summary}`,
    ];
    stdout.write(`${isShown && !isStreamed ? output : ''}${lines.join('\n')}\n`);
    hasFailed ||= status !== 0;
  };
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next && !(hasFailed && stopsAtFailure); next = waiting.shift())
      await runOne(next);
  };
  stdout.write(build.untested);
  await Promise.all(Array.from({ length: parallel }, work));
  if (hasFailed && build.hasList) stdout.write('FAIL\n');
  return Number(hasFailed);
}
