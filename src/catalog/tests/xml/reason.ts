/** Finds the assertion or the error in a failure of JUnit's XML, which each runner fills in its own way. */

import { isFrame } from '#formats/logs/stack-trace';
import { joinMessage } from '../results.ts';
import { RunnerReader } from '../runner-reader.ts';
import { isBanner, runnerNamed } from '../runners.ts';
import { firstLinesOf, lastLinesOf } from './report.ts';

/** A message that only says that the test failed. */
const BARE = /^(?:(?:test|collection|assertion) )?(?:failed|failure|error)[.!]?$/i;
const EXCEPTION = /^(?:[\w.$:]{0,200}(?:Error|Exception)(?: \[\w{1,60}\])? ?: |panic: )/;
const COMPARED = /^(?:expected|received|actual|but was|got)[a-z ]{0,30}: /i;
const SOURCE = /^(?:Failure\/Error:|>? ?\d{0,9} ?\||def |@|Traceback |File "|FAIL\s)/;
const GO = /^(?:=== RUN |--- FAIL: |[\w.-]{1,100}\.go:\d)/;

/** @returns an empty string if neither the `message` attribute nor the text has a reason */
export function reasonOf(test: string, message: string, text: string): string {
  const lines = firstLinesOf(text);
  const stated = firstLinesOf(message).filter((line) => !BARE.test(line) && !SOURCE.test(line));
  // Some runners put the location and title of the test in `message`, which is then no reason.
  const title = /^\S{1,300}:\d{1,9}:\d{1,9} (.+)/.exec(stated[0] ?? '')?.[1];
  const reason = stated.length > 0 && !(title && test.endsWith(title)) ? stated : reasonIn(lines, text);
  const compared = lines.filter((line) => COMPARED.test(line) && !reason.some((part) => part.includes(line)));
  return joinMessage([...new Set([...reason, ...compared])]);
}

function reasonIn(lines: readonly string[], text: string): string[] {
  const last = lastLinesOf(text);
  if (lines.some((line) => GO.test(line))) return [reasonOfGo(lines.at(-1) === last.at(-1) ? lines : last)];
  const ofPytest = last.flatMap((line) => /^E {3}(.+)/.exec(line)?.[1]?.trim() ?? []);
  if (ofPytest.length > 0) return ofPytest;
  const isException = (line: string): boolean => EXCEPTION.test(line);
  const isProse = (line: string): boolean =>
    !SOURCE.test(line) && !BARE.test(line) && !isBanner(line) && !isFrame(` ${line}`);
  const reason = lines[0]?.startsWith('Traceback ')
    ? last.findLast((line) => /^[\w.]{1,200}(?:: |$)/.test(line))
    : (lines.find(isException) ?? lines.find(isProse) ?? /\[([a-z ]{1,40})\]$/.exec(lines[0] ?? '')?.[1]);
  return reason ? [reason] : [];
}

function reasonOfGo(lines: readonly string[]): string {
  const reader = new RunnerReader(runnerNamed('go test'));
  const printed = lines.filter((line) => !/^(?:===|---) [A-Z]/.test(line));
  for (const [line, text] of ['=== RUN   T', ...printed, '--- FAIL: T (0s)'].entries())
    reader.add({ texts: [text], line });
  const compiled = printed.find((line) => /\.go:\d{1,9}:\d{1,9}: /.test(line));
  return reader.results()?.failures[0]?.message || (compiled ?? '');
}
