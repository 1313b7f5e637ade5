/**
 * Detects and prevents cached test results. Build tools replay the result of a test that passed before, and such a run
 * shows nothing.
 */

import { readGoSettings } from '../preloads/go/settings.ts';

/** What Go, Bazel, Gradle, Turborepo and Nx print in place of running a test. */
const REPLAYED = [
  /^ok\s.{1,500}\(cached\)/,
  /\(cached\) PASSED/,
  // Gradle's `cleanTest` deletes results, and `compileTest` or `processTest` prepares tests. Neither runs any.
  /^> Task (?::[^\s:]{1,100}){0,20}:(?!clean|compile|process|generate|assemble|package|merge)\w{0,100}[tT]est (?:UP-TO-DATE|FROM-CACHE)/,
  /:test\S{0,80} cache hit, replaying/,
  /:test\S{0,80} {1,8}\[(?:local cache|remote cache|existing outputs match the cache)/,
];

export function isReplayedResult(line: string): boolean {
  return REPLAYED.some((pattern) => pattern.test(line));
}

/** Adds `-count=1` to `GOFLAGS`, which makes `go test` really run its tests. Other Go commands ignore the flag. */
export function uncachedVariables(env: NodeJS.ProcessEnv): Record<string, string> {
  const flags = env.GOFLAGS || readGoSettings(env).flags;
  return flags.includes('-count') ? {} : { GOFLAGS: `${flags} -count=1`.trim() };
}
