/**
 * Recognizes and parses the text formats of logs with vector clocks: those of GoVector, ShiViz and TSViz, and the
 * traces of TLC, the model checker of TLA+. A vector clock has a counter for each host, such as `{"a":2,"b":1}`. An
 * execution is the events of one run of a system.
 */

import { type ClockEvent, type Execution, readClock } from './vector-clock.ts';

/** A state of a TLC trace, and the two variables that the ShiViz module adds. */
const TLC_STATE = /^(?:State )?(\d{1,9}): <(\w{1,200})/;
const TLC_HOST = /^\s{0,9}(?:\/\\ )?Host = "?([^"]{1,200})"?$/;
const TLC_CLOCK = /^\s{0,9}(?:\/\\ )?Clock = "?(\{.{1,65000}\})"?$/;

/** The share of lines that must have a clock for a file to count as a vector-clock log. */
const MIN_SHARE = 0.15;
const MIN_LINES = 2;

/** Whether a file starts like a vector-clock log in one of the built-in formats. */
export function looksLikeClockLog(head: string): boolean {
  const lines = splitLines(head).slice(0, 2000);
  // A TLC state has a line for each variable, so clocks may be a small share of the lines.
  if (lines.some((line) => TLC_STATE.test(line)) && lines.some((line) => TLC_CLOCK.test(line))) return true;
  // The last line of a long head may be truncated. A head of up to 20 lines is taken to be the whole file.
  if (lines.length > 20) lines.pop();
  const full = lines.filter((line) => line.trim() !== '');
  let clocks = 0;
  for (const line of full) if (hasClock(line) || TLC_CLOCK.test(line)) clocks += 1;
  return clocks >= MIN_LINES && clocks >= full.length * MIN_SHARE;
}

/** Reads ShiViz's file header: the parser on the first line and the execution delimiter on the second. */
export function readParserHeader(
  head: string,
): { parser: string; delimiter: string | undefined } | undefined {
  const [first = '', second = ''] = head.split(/\r?\n/, 2);
  if (!first.includes('(?<host>') || !first.includes('(?<clock>')) return undefined;
  return { parser: first.trim(), delimiter: second.trim() === '' ? undefined : second.trim() };
}

function hasClock(line: string): boolean {
  return parseHostLine(line) !== undefined || parseInlineEvent(line, 1) !== undefined;
}

function splitLines(text: string): string[] {
  return text.split('\n').map((line) => line.trimEnd());
}

interface HostLine {
  host: string;
  clock: Map<string, number>;
}

/** Parses `host {"host":1}` with an optional trailing timestamp, as GoVector and the ShiViz libraries write it. */
function parseHostLine(line: string): HostLine | undefined {
  const open = line.indexOf(' {');
  const close = line.lastIndexOf('}');
  if (open <= 0 || close < open || !/^[\s\d]*$/.test(line.slice(close + 1))) return undefined;
  const host = line.slice(0, open);
  if (/\s/.test(host)) return undefined;
  const clock = readClock(line.slice(open + 1, close + 1));
  return clock === undefined || !clock.has(host) ? undefined : { host, clock };
}

/** Parses a single-line event. The host precedes the clock, and the text follows or precedes it. */
function parseInlineEvent(text: string, line: number): ClockEvent | undefined {
  const open = text.indexOf('{');
  const close = text.indexOf('}', open);
  if (open < 0 || close < 0) return undefined;
  const clock = readClock(text.slice(open, close + 1));
  if (clock === undefined) return undefined;
  const before = text.slice(0, open).trim();
  const after = text.slice(close + 1).trim();
  // The host is the nearest preceding word that is an entry of the clock.
  const tokens = before.split(/[\s[\]/,;:()]/).reverse();
  const host = tokens.find((word) => word !== '' && clock.has(word));
  if (host === undefined) return undefined;
  return { host, clock, text: after === '' ? before : after, line };
}

/**
 * Parses the built-in formats: a line with host and clock next to a line with the event (GoVector, ShiViz, TSViz),
 * single-line events, or a TLC trace with the variables Host and Clock.
 */
export function parseBuiltInFormat(text: string): Execution {
  const lines = splitLines(text);
  if (lines.some((line) => TLC_CLOCK.test(line))) return parseTlc(lines);
  const hostLines = lines.map((line) => parseHostLine(line));
  const found = hostLines.filter((hostLine) => hostLine !== undefined).length;
  if (found >= MIN_LINES) return parsePairs(lines, hostLines);
  const execution: Execution = { label: '', events: [], unreadable: 0 };
  for (const [i, line] of lines.entries()) {
    const event = parseInlineEvent(line, i + 1);
    if (event !== undefined) execution.events.push(event);
  }
  return execution;
}

/** Parses two-line events. The first event decides whether the text is above or below the host line. */
function parsePairs(lines: readonly string[], hostLines: readonly (HostLine | undefined)[]): Execution {
  const execution: Execution = { label: '', events: [], unreadable: 0 };
  const first = hostLines.findIndex((hostLine) => hostLine !== undefined);
  const eventAbove = lines.slice(0, first).some((line) => line.trim() !== '');
  for (const [i, hostLine] of hostLines.entries()) {
    if (hostLine === undefined) {
      if (
        /^\S{1,200} \{"/.test(lines[i] ?? '') &&
        readClock((lines[i] ?? '').replace(/^\S+ /, '')) === undefined
      )
        execution.unreadable += 1;
      continue;
    }
    const at = eventAbove ? i - 1 : i + 1;
    // TSViz puts a timestamp before the text.
    const text = hostLines[at] === undefined ? (lines[at] ?? '').trim().replace(/^\d{10,20} /, '') : '';
    execution.events.push({ ...hostLine, text, line: Math.min(i, at) + 1 });
  }
  return execution;
}

function parseTlc(lines: readonly string[]): Execution {
  const execution: Execution = { label: '', events: [], unreadable: 0 };
  let action = '';
  let line = 1;
  let host: string | undefined;
  let clock: Map<string, number> | undefined;
  const flush = (): void => {
    // In the initial state no host has acted yet.
    if (host !== undefined && clock?.has(host) === true)
      execution.events.push({ host, clock, text: action, line });
    host = undefined;
    clock = undefined;
  };
  for (const [i, text] of lines.entries()) {
    const state = TLC_STATE.exec(text);
    if (state !== null) {
      flush();
      action = state[2] ?? '';
      line = i + 1;
      continue;
    }
    host = TLC_HOST.exec(text)?.[1] ?? host;
    const found = TLC_CLOCK.exec(text)?.[1];
    if (found === undefined) continue;
    clock = readClock(found);
    if (clock === undefined) execution.unreadable += 1;
  }
  flush();
  return execution;
}
