/** Finds out from the stack on whose behalf an operation is made. */

import { createHook, executionAsyncResource } from 'node:async_hooks';
import { fileURLToPath } from 'node:url';
import type { Origin } from '../protocol.ts';
import { captureStack } from './call-sites.ts';
import { isOpen } from './gate.ts';
import { isImported, LOADER } from './loading.ts';
import { ownerOfCode } from './places.ts';
import { onlyCoordinatesTests, runningTest } from './running-test.ts';
import { sourceLine } from './source-lines.ts';
import { currentTask } from './tasks.ts';
import { PRELOAD_FILE } from './wrap.ts';

type Owner = 'project' | 'library' | 'tool' | 'runtime' | 'housekeeping' | 'fs';

interface Script {
  readonly file: string;
  readonly owner: Owner;
  readonly isLoader: boolean;
}

interface Frame {
  readonly file: string;
  readonly callSite: NodeJS.CallSite;
}

/** The innermost frame of the project, and those of the libraries below it, the innermost first. */
export interface Caller {
  readonly project?: Frame | undefined;
  readonly libraries?: readonly Frame[];
  readonly isLoading?: boolean | undefined;
}

/** The parts of the runtime that use files and programs for themselves. */
const HOUSEKEEPING =
  /^node:internal\/(?:modules\/|source_map\/|test_runner\/|assert\/|errors\/|main\/(?:test_runner|watch_mode))/;
/** These make one operation out of several. Streams and `glob` are known by their steps alone. */
const COMPOSITE = /^node:(?:fs$|internal\/fs\/(?!streams|glob|sync_write_stream))/;
const FRAMES = 40;
const TRACED_FRAMES = 100;

const scripts = new Map<string, Script>();
/** With `trace`: the lines that each promise, timer or request goes back to. */
let causes: WeakMap<object, Caller> | undefined;
let isInTool = false;
/** The folder of the core's code, if that runs in this thread. */
let coreFolder: string | undefined;

export function setCoreFolder(folder: string): void {
  coreFolder = folder;
}

/**
 * Undefined if it is the runtime or a test runner, which acts for itself.
 * @param isStepHidden whether a call from inside `node:fs` is a step of one that was already reported
 */
export function findCaller(isStepHidden = true): Caller | undefined {
  const callSites = captureStack(FRAMES);
  if (callSites === undefined) return undefined;
  const caller = callerIn(callSites, isStepHidden);
  if (caller === undefined) return undefined;
  const [cause, isLoading] = [causes && findCause(causes), isInImport(callSites)];
  // A fault finds its event by the line that it has without `trace`.
  return { ...caller, ...cause, project: caller.project ?? cause?.project, isLoading };
}

/** Only the frame that has called `entry`, which is quick to find. Undefined unless it is the project's or a library's. */
export function findNearestCaller(entry: unknown): Caller | undefined {
  // A function of the language, such as `new Promise`, has no file, and passes the call on.
  const callSite = captureStack(2, entry)?.find((site) => site.getFileName());
  if (callSite === undefined) return undefined;
  const { file, owner } = scriptOf(callSite);
  if (owner === 'project') return { project: { file, callSite } };
  return owner === 'library' ? { libraries: [{ file, callSite }] } : undefined;
}

/** The code that a loader has called is the top level of a module. */
function isInImport(callSites: readonly NodeJS.CallSite[]): boolean {
  let called: string | undefined;
  for (const callSite of callSites) {
    const { file, owner, isLoader } = scriptOf(callSite);
    if (isLoader && called !== undefined) return isImported(called);
    if (owner !== 'runtime') called = owner === 'project' || owner === 'library' ? file : undefined;
  }
  return false;
}

/**
 * With the name of the function of `node:fs` that it has called. Undefined also if only frames that await the operation are
 * known, as for a later step of a call.
 */
export function findDirectCaller(): { caller: Caller | undefined; entry: string | undefined } | undefined {
  const callSites = captureStack(FRAMES)?.filter((site) => !site.isAsync()) ?? [];
  const { project, libraries = [] } = callerIn(callSites, false) ?? {};
  const nearest = libraries[0] ?? project;
  if (nearest === undefined) return undefined;
  const entry = callSites
    .slice(0, callSites.indexOf(nearest.callSite))
    .findLast((site) => scriptOf(site).owner === 'fs');
  return { caller: findCaller(false), entry: entry?.getFunctionName() ?? undefined };
}

function callerIn(callSites: readonly NodeJS.CallSite[], isStepHidden: boolean): Caller | undefined {
  const libraries: Frame[] = [];
  for (const callSite of callSites) {
    const { file, owner } = scriptOf(callSite);
    if (owner === 'project') return { project: { file, callSite }, libraries };
    if (owner === 'tool') return undefined;
    if (owner === 'library') libraries.push({ file, callSite });
    if (libraries.length > 0) continue;
    if (owner === 'housekeeping' || (owner === 'fs' && isStepHidden && !callSite.isAsync())) return undefined;
  }
  if (isInTool || onlyCoordinatesTests()) return undefined;
  return { libraries };
}

/** Runs the callback of a tool's operation. What a library does in it is the tool's too, though no frame says so. */
export function asTool<Result>(run: () => Result): Result {
  const before = isInTool;
  isInTool = true;
  try {
    return run();
  } finally {
    isInTool = before;
  }
}

export function originOf({ project, libraries = [], isLoading }: Caller): Origin {
  const [site, test, thread] = [project && sourceLine(project), runningTest(), currentTask()];
  const lines = new Set(libraries.map(({ file, callSite }) => `${file}:${callSite.getLineNumber()}`));
  return {
    ...(site && { site }),
    ...(lines.size > 0 && { libraries: [...lines] }),
    ...(test && { test }),
    ...(isLoading && { isLoading }),
    ...(thread !== undefined && { thread }),
  };
}

/** From now on the project's line is known across callbacks, at the price of a stack for each of them. Returns what ends that. */
export function traceCallers(): () => void {
  const known = new WeakMap<object, Caller>();
  causes = known;
  const hook = createHook({
    init(_id, _type, _trigger, resource) {
      if (!isOpen()) hook.disable();
      known.set(resource, findCause(known));
    },
  }).enable();
  return () => {
    hook.disable();
    causes = undefined;
  };
}

/** The frames that await an operation skip a chain of `then`, so its cause takes their place. */
function findCause(known: WeakMap<object, Caller>): Caller {
  const libraries: Frame[] = [];
  for (const callSite of captureStack(TRACED_FRAMES) ?? []) {
    if (callSite.isAsync()) break;
    const { file, owner } = scriptOf(callSite);
    if (owner === 'project') return { project: { file, callSite }, libraries };
    if (owner === 'library') libraries.push({ file, callSite });
  }
  const { project, libraries: earlier = [] } = known.get(executionAsyncResource()) ?? {};
  return { project, libraries: [...libraries, ...earlier].slice(0, TRACED_FRAMES) };
}

function scriptOf(callSite: NodeJS.CallSite): Script {
  const name = callSite.getFileName() ?? '';
  let script = scripts.get(name);
  if (script === undefined) {
    const file = name.startsWith('file:///') ? pathOf(name) : name;
    script = { file, owner: ownerOf(file), isLoader: LOADER.test(file) };
    scripts.set(name, script);
  }
  return script;
}

function pathOf(url: string): string {
  try {
    return fileURLToPath(url);
  } catch {
    return url;
  }
}

function ownerOf(file: string): Owner {
  if (file === '' || file === PRELOAD_FILE) return 'runtime';
  if (coreFolder !== undefined && file.startsWith(coreFolder)) return 'housekeeping';
  if (!file.startsWith('node:')) return ownerOfCode(file);
  if (HOUSEKEEPING.test(file)) return 'housekeeping';
  return COMPOSITE.test(file) ? 'fs' : 'runtime';
}
