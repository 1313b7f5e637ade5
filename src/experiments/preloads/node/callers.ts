/**
 * Finds from the stack which code has caused an operation, such as a file access. Each frame has an owner: the user's
 * `project`, a `library`, a `tool` such as a test runner, or Node.js. Operations that a tool or Node.js makes for
 * itself are not reported. Reports go to the core, the part of dsdebug that decides on faults. With tracing
 * (`traceCallers`), the project's line is also followed across callbacks.
 */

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

/** The innermost frame of the project, and the library frames between it and the operation, the innermost first. */
export interface Caller {
  readonly project?: Frame | undefined;
  readonly libraries?: readonly Frame[];
  readonly isLoading?: boolean | undefined;
}

/** The parts of the runtime that use files and programs for themselves. */
const HOUSEKEEPING =
  /^node:internal\/(?:modules\/|source_map\/|test_runner\/|assert\/|errors\/|main\/(?:test_runner|watch_mode))/;
/**
 * The files of `node:fs` that make one operation out of several calls. Streams and `glob` are left out, so that their
 * single calls are reported.
 */
const COMPOSITE = /^node:(?:fs$|internal\/fs\/(?!streams|glob|sync_write_stream))/;
const FRAMES = 40;
const TRACED_FRAMES = 100;

const scripts = new Map<string, Script>();
/** With tracing: the caller that each promise, timer or request goes back to. */
let causes: WeakMap<object, Caller> | undefined;
let isInTool = false;
/** The folder of the core's code, if that runs in this thread. */
let coreFolder: string | undefined;

export function setCoreFolder(folder: string): void {
  coreFolder = folder;
}

/**
 * The caller of the current operation. Undefined if Node.js or a test runner is acting for itself.
 * @param isStepHidden whether a call from inside `node:fs` is a step of one that was already reported
 */
export function findCaller(isStepHidden = true): Caller | undefined {
  const callSites = captureStack(FRAMES);
  if (callSites === undefined) return undefined;
  const caller = callerIn(callSites, isStepHidden);
  if (caller === undefined) return undefined;
  const [cause, isLoading] = [causes && findCause(causes), isInImport(callSites)];
  // The stack's own line wins over the traced one, because a fault selects its event by the line seen without
  // tracing.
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

/** Whether the stack is inside the top level of an imported module, which is the code that a loader has called. */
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
 * Like `findCaller`, with the name of the `node:fs` function that was called as `entry`. Undefined if the only known
 * frames are awaiting the operation, as in a later step of a call.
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

/**
 * Runs the callback of a tool's operation. What a library does in the callback then counts as the tool's work, though
 * no frame shows that.
 */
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

/**
 * Starts tracing, which follows the project's line across callbacks at the cost of a stack for each. Returns a
 * function that stops it.
 */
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

/**
 * The caller on the synchronous stack, or else that of the current callback. V8's async frames are not used, since
 * they skip chains of `then`.
 */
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
