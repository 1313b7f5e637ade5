/**
 * Tells the lines of dumps from the lines of the log around and between them. A dump lists the threads, goroutines or
 * database sessions of a process at one moment. The stacks in a crash report are not a dump, and stay in the log.
 */

import { stripVTControlCharacters } from 'node:util';
import type { ObjectPlace } from '#formats/objects/api-object';
import { isDeadlockHeading } from './deadlock-heading.ts';
import { type Dump, type DumpFormat, type DumpReader, markWaitInApplication } from './dump.ts';
import { goDump, goProfile } from './go.ts';
import { javaDump } from './java.ts';
import { javaJsonDump } from './java-json.ts';
import { postgresDump } from './postgres.ts';
import { pythonDump } from './python.ts';

const FORMATS: readonly DumpFormat[] = [goDump, goProfile, javaJsonDump, javaDump, pythonDump, postgresDump];

/** What Compose, `kubectl logs --prefix` and syslog put before a line. One group names the writer. */
const LABEL =
  /^(?:([a-z][\w.-]{0,100}[-_]\d{1,3}) {1,60}\|(?: |$)|\[pod\/([\w.-]{1,253})\/[\w-]{1,63}\] |(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d|\d{4}-\d\d-\d\dT\S{8,30}) [\w.-]{1,253} ([\w.@-]{1,64})\[\d{1,10}\]:(?: |$))/;
/** The time that a container runtime or `record` adds. */
const STAMP = /^(\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-]\d\d:\d\d))(?: std(?:out|err) [FP])?(?: |$)/;
const ASLEEP = 'fatal error: all goroutines are asleep';
/** The stacks that follow these lines are part of a crash report. */
const CRASH =
  /^(?:panic: (?!test timed out)|fatal error: |Fatal Python error: |Windows fatal exception: |SIG(?:SEGV|BUS|ILL|FPE|TRAP|SYS): )/;
/** Between the first line of a crash and the goroutines, Go prints any amount of its own stack and of memory. */
const CRASH_DETAIL = /^(?:\s|0x[\da-f]{8}|\S{1,500}\([^()]{0,1000}\)$)/;
/** With `GOTRACEBACK=crash`, Go signals each of its threads, and prints the stacks again below this many lines. */
const SIGNAL_LINES = 3;
/** The line above a dump of HotSpot. */
const LOCAL_TIME = /^(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d)$/;
/** What surrounds a dump that was saved or pasted. It does not make the file a log. */
const FRAMING =
  /^(?:```|\$ |\w{1,63}=[#>] |\d{1,10}:?$|\d\d(?:\.\d{1,3}){0,4}[+-][\w.+-]{1,80}$|\{$|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$|SIGQUIT: |PC=0x|exit status \d|Timeout \(\d|Time: \d|fatal error: all goroutines)/;
/** A dump is over after this many other lines of its writer in a row. */
const MAX_GAP_LINES = 50;
/** `Thread.dump_to_file` puts a version and a blank line between its time and the first thread. */
const MAX_HEADING_LINES = 3;

interface OpenDump extends Omit<Dump, 'threads' | 'noun'> {
  readonly reader: DumpReader;
  readonly lines: number[];
  readonly isCrash: boolean;
}

/** The output of one container or program. */
interface Stream {
  open?: OpenDump | undefined;
  /** The number of lines since the last one of `open` or `reason`. */
  gap: number;
  /** The line that says why the runtime prints its stacks. */
  reason?: ObjectPlace | undefined;
  /** The headings about deadlocks since the last other line, while no dump is open. A dump may follow them. */
  readonly headings: number[];
  /** A line that holds only a time, as those above Java's dumps do. */
  dated?: { line: number; timeMs?: number; localMs?: number };
}

export class DumpSplitter {
  readonly dumps: Dump[] = [];
  /** The numbers of the lines that belong to the dumps. */
  readonly lines = new Set<number>();
  /** Whether the file has anything else. */
  hasLog = false;
  readonly #file: string;
  readonly #streams = new Map<string | undefined, Stream>();

  constructor(file: string) {
    this.#file = file;
  }

  readonly push = (written: string, line: number): void => {
    const { text, label, time } = unwrap(written);
    const stream = this.#streams.getOrInsertComputed(label, () => ({ gap: 0, headings: [] }));
    const trimmed = text.trim();
    const place = { file: this.#file, line, text: written.includes(trimmed) ? trimmed : written };
    const [, day, clock] = LOCAL_TIME.exec(trimmed) ?? [];
    if (day !== undefined) stream.dated = { line, localMs: Date.parse(`${day}T${clock}Z`) };
    if (trimmed === '') {
      if (time !== undefined) stream.dated = { line, timeMs: Date.parse(time) };
      if (stream.gap === 0) stream.open?.lines.push(line);
      return;
    }
    if (isDeadlockHeading(trimmed)) {
      (stream.open?.lines ?? stream.headings).push(line);
      return;
    }
    if (CRASH.test(trimmed)) {
      this.#close(stream);
      [stream.reason, stream.gap] = [{ ...place, text: trimmed }, 0];
    } else if (
      stream.open?.reader.take(text, place, stream.gap > 0) ||
      this.#begin(stream, text, place, label, time)
    ) {
      stream.open?.lines.push(line);
      stream.gap = 0;
      return;
    }
    if (!FRAMING.test(trimmed)) [this.hasLog, stream.headings.length] = [true, 0];
    if (stream.reason && CRASH_DETAIL.test(text)) return;
    if (++stream.gap > MAX_GAP_LINES) this.#close(stream);
  };

  end(): void {
    for (const stream of this.#streams.values()) {
      this.#close(stream);
      this.hasLog ||= stream.headings.length > 0;
    }
  }

  #begin(stream: Stream, text: string, place: ObjectPlace, label?: string, time?: string): boolean {
    let reader: DumpReader | undefined;
    for (const format of FORMATS) reader ??= format(text.trim());
    if (reader === undefined) return false;
    const { reason, open, gap, dated } = stream;
    const heading = dated && place.line - dated.line <= MAX_HEADING_LINES ? dated : undefined;
    this.#close(stream);
    const deadlock = reason?.text.startsWith(ASLEEP) ? reason : undefined;
    const isCrash =
      reader.noun === 'goroutine' && open?.isCrash
        ? gap <= SIGNAL_LINES
        : reason !== undefined &&
          !deadlock &&
          !/^\s{0,9}(?:["#{]|Full )/.test(text) &&
          reader.noun !== 'session';
    stream.open = {
      reader,
      place,
      label,
      timeMs: Date.parse(time ?? '') || heading?.timeMs || undefined,
      localMs: heading?.localMs || undefined,
      deadlock,
      lines: stream.headings.splice(0),
      isCrash,
    };
    return reader.take(text, place, false);
  }

  #close(stream: Stream): void {
    const { open } = stream;
    stream.open = stream.reason = undefined;
    if (open === undefined) return;
    const { reader, lines, isCrash, ...head } = open;
    const threads = isCrash ? [] : reader.finish();
    this.hasLog ||= threads.length === 0;
    if (threads.length === 0) return;
    if (reader.noun !== 'session') threads.forEach(markWaitInApplication);
    this.dumps.push({ ...head, ...reader.details?.(), noun: reader.noun, threads });
    for (const line of lines) this.lines.add(line);
  }
}

/** A line as its program wrote it, with the writer and the time that its prefix gives. */
export function unwrap(written: string): {
  text: string;
  label?: string | undefined;
  time?: string | undefined;
} {
  if (written.startsWith('{"log":')) {
    try {
      const { log, time }: Record<string, unknown> = JSON.parse(written);
      return { text: String(log).trimEnd(), time: String(time) };
    } catch {
      return { text: written };
    }
  }
  const plain = (written.includes('\x1b') ? stripVTControlCharacters(written) : written).replaceAll(
    '\u00a0',
    ' ',
  );
  const [prefix = '', container, pod, program] = LABEL.exec(plain) ?? [];
  const [stamp = '', time] = STAMP.exec(plain.slice(prefix.length)) ?? [];
  // rsyslog escapes tabs.
  const text = plain.slice(prefix.length + stamp.length).replace(/^#011/, '\t');
  return { text, label: container ?? pod ?? program, time };
}
