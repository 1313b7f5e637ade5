/** Reads the stacks that a Go test prints when it hangs or panics, for the test and the line at which it blocks. */

import { basename } from 'node:path';
import { distinct } from '#common/collections';

const HANG = /^(?:panic: test timed out|fatal error: all goroutines are asleep)/;
const CRASH = /^(?:panic|fatal error): /;
/** The code that `dsdebug` adds to a Go test binary prints this line before it ends deadlocked tests. */
const DEADLOCK = 'dsdebug: all goroutines are blocked';
const HEAD = /^goroutine \d{1,20} (?:gp=[^[]{1,80})?\[([^\],]{1,60})/;
const PLACE = /^\t(.{1,1000}\.go:\d{1,9})(?: |$)/;
/** A function of a test file whose name is that of a test. */
const IN_TEST = /\.((?:Test|Fuzz)\w{0,200})[.( ][^\n]{0,300}\n\t[^\n]{1,1000}_test\.go:/;
const END = /^(?:FAIL|exit status \d)/;
/** The states in which a goroutine waits for another goroutine. Locks come first, as the likeliest cause of a hang. */
const BLOCKED = [/^(?:sync\.|semacquire)/, /^chan send/, /^(?:chan receive|select)/];
const OTHERS_SHOWN = 3;

export interface GoCrash {
  /** The indexes of the crash's first and last lines in the output. */
  readonly line: number;
  readonly lastLine: number;
  /** The tests that were running, except any test that was paused or was waiting for its subtests. */
  readonly tests: readonly { readonly name: string; readonly hang: Hang | undefined }[];
}

interface Hang {
  /** `a_test.go:20: hangs` */
  readonly message: string;
  /** The text that follows the message, which may differ from run to run. */
  readonly detail: string;
  /** False if all goroutines were blocked, so that more time would not have helped. */
  readonly isTimeout: boolean;
}

interface Goroutine {
  readonly state: string;
  /** The innermost first. */
  readonly frames: { readonly name: string; readonly place: string }[];
}

export function goCrashesIn(given: readonly string[]): GoCrash[] {
  if (!given.some((line) => line.includes('testing.tRunner'))) return [];
  const output = given.map(textOf);
  const crashes: GoCrash[] = [];
  for (let line = 0; line < output.length; line++) {
    const text = output[line] ?? '';
    if (!CRASH.test(text)) continue;
    const length = output.slice(line).findIndex((one) => END.test(one));
    const lastLine = length < 0 ? output.length : line + length;
    const goroutines = goroutinesIn(output.slice(line, lastLine));
    const isTimeout =
      !text.startsWith('fatal') && !output.slice(0, line).some((one) => one.includes(DEADLOCK));
    const tests = goroutines.flatMap((goroutine) => {
      const at = goroutine.frames.findIndex(({ name }) => name === 'testing.tRunner');
      // Such as `example.com/app.TestJoin.func1`.
      const entry = goroutine.frames[at - 1]?.name ?? '';
      const [[home = ''], [, name = '']] = [entry.split(/[/.]/, 1), basename(entry).split('.')];
      const isIdle = /^testing\.\(\*\w{1,20}\)\.(?:Run|Parallel|waitParallel)$/.test(
        goroutine.frames[0]?.name ?? '',
      );
      if (!/^(?:Test|Fuzz)/.test(name) || isIdle) return [];
      return { name, hang: HANG.test(text) ? hangOf(goroutine, goroutines, home, isTimeout) : undefined };
    });
    // The first stack is the panic's. If that stack has a test function, that test is blamed, and not all running
    // tests.
    const stack = output.slice(line, lastLine).join('\n').split('\n\ngoroutine ', 2)[1] ?? '';
    const own = HANG.test(text) ? undefined : IN_TEST.exec(stack.replaceAll('.TestMain', ''))?.[1];
    crashes.push({ line, lastLine, tests: own ? [{ name: own, hang: undefined }] : tests });
    line = lastLine;
  }
  return crashes;
}

/** Returns the text of an output line, which `go test -json` wraps in an object. */
export function textOf(line: string): string {
  if (!line.startsWith('{"Time"')) return line;
  try {
    return String(JSON.parse(line).Output ?? '').trimEnd();
  } catch {
    return line;
  }
}

function goroutinesIn(lines: readonly string[]): Goroutine[] {
  const goroutines: Goroutine[] = [];
  for (const [at, line] of lines.entries()) {
    const [state, place, call = ''] = [HEAD.exec(line)?.[1], PLACE.exec(line)?.[1], lines[at - 1]];
    if (state !== undefined) goroutines.push({ state, frames: [] });
    else if (place !== undefined && !call.startsWith('created by '))
      goroutines.at(-1)?.frames.push({ name: call.slice(0, call.lastIndexOf('(')).slice(0, 500), place });
  }
  return goroutines;
}

/** @param home the start of the test's import path, which the project's other packages share */
function hangOf(test: Goroutine, all: readonly Goroutine[], home: string, isTimeout: boolean): Hang {
  const lineOf = ({ frames }: Goroutine): string | undefined => {
    const isOwn = ({ name, place }: Goroutine['frames'][number]): boolean =>
      name.split(/[/.]/, 1)[0]?.replace(/_test$/, '') === home.replace(/_test$/, '') &&
      !/@v|\/vendor\//.test(place);
    const place = frames.find(isOwn)?.place;
    return place && basename(place);
  };
  const others = distinct(
    BLOCKED.flatMap((states) =>
      all.flatMap((one) => {
        const line = one !== test && states.test(one.state) && lineOf(one);
        return line && one.frames[0]?.name !== 'testing.(*T).Run' ? `${line} (${one.state})` : [];
      }),
    ),
  );
  const shown = others.slice(0, OTHERS_SHOWN).join(', ') + (others.length > OTHERS_SHOWN ? ', …' : '');
  return {
    message: `${lineOf(test)}: hangs`,
    detail: ` (${test.state})${shown && `; other goroutines wait at ${shown}`}`,
    isTimeout,
  };
}
