/**
 * Builds spans from Chrome's trace events, as PyTorch, Node.js, Bazel and Perfetto write them.
 *
 * An event's phase (`ph`) says what it is: `B` and `E` begin and end work, `X` is both, `i` and `I` are instants, `M`
 * is metadata, and `b`, `e` and `n` are asynchronous. A slice is one piece of work, and a track is the events of one
 * thread or one asynchronous id.
 */

import { distinct } from '#common/collections';
import { hashText } from '#common/hash';
import { asNumber, asString, type JsonObject, membersOf } from '#common/json';
import { counted } from '#common/plural';
import { createSpan, type Span } from '../span.ts';
import { readAttributes } from './span-fields.ts';

/** A file's events stay in memory until its end, since they come in any order. */
const MAX_EVENTS = 1_000_000;
/** A time before the year 2000 counts from the start of the recording or of the machine. */
const EPOCH_US = 946_684_800e6;

const LIST_OF_EVENTS = /"traceEvents"\s{0,8}:\s{0,8}\[/;
const FIRST_OBJECT = /^[\s[]{0,80}\{(?:[^{}]|\{[^{}]{0,2000}\}){0,2000}\}/;
const PHASE = /"ph"\s{0,8}:\s{0,8}"[A-Za-z]"/;
const EXTENSIONS = /(?:\.(?:pt|trace|profile|jsonl?|log|gz|zst|bz2|xz)){1,4}$/i;

/** Where a file has its events: in a list named `traceEvents`, or as a bare list (`events`), which may lack its `]`. */
export function chromeLayoutOf(head: string): 'traceEvents' | 'events' | undefined {
  const [document = ''] = head.trimStart().split('\n{"', 1);
  if (document.startsWith('{') && LIST_OF_EVENTS.test(document)) return 'traceEvents';
  const [first = ''] = FIRST_OBJECT.exec(head) ?? [];
  return PHASE.test(first) && first.includes('"pid"') ? 'events' : undefined;
}

interface Slice {
  readonly event: JsonObject;
  readonly line: number;
  readonly startUs: number;
  /** Infinite if it never ended. */
  endUs: number;
  args: JsonObject;
}

/** Pairs and nests the events of one file. An outermost event of a thread and those within it are one trace. */
export class ChromeEvents {
  readonly #file: string;
  /** By thread, or by the id of asynchronous work. */
  readonly #tracks = new Map<string, { event: JsonObject; line: number }[]>();
  readonly #processNames = new Map<unknown, string | undefined>();
  #envelope: JsonObject = {};
  #count = 0;
  #others = 0;

  constructor(file: string) {
    this.#file = file;
  }

  add(event: JsonObject, line: number): void {
    const { ph, pid, tid, cat, name, id, id2, args } = event;
    if (ph === 'M') {
      if (name === 'process_name') this.#processNames.set(pid, asString(membersOf(args).name));
    } else if (!/^[XBEiIben]$/.test(String(ph)) || asNumber(event.ts) === undefined) this.#others++;
    else if (++this.#count <= MAX_EVENTS) {
      const track = /[ben]/.test(String(ph)) ? [pid, cat, id ?? id2] : [pid, tid];
      this.#tracks.getOrInsert(JSON.stringify(track), []).push({ event, line });
    }
  }

  /** Takes the object around the list of events. */
  close(envelope: JsonObject): void {
    this.#envelope = envelope;
  }

  /** Gives each span in the form that `readChromeSpan` takes. */
  end(onSpan: (value: JsonObject, line: number) => void): { problems: string[]; isDamaged: boolean } {
    // PyTorch counts from this time.
    const baseUs = (asNumber(this.#envelope.baseTimeNanoseconds) ?? 0) / 1000;
    const tracks = [...this.#tracks.values()].map(pairEvents);
    const resources = this.#resources(distinct(tracks.flatMap((slices) => slices[0]?.event.pid ?? [])));
    const prefix = (hashText(this.#file) >>> 0).toString(16).padStart(8, '0');
    let [spans, isRelative] = [0, false];
    for (const slices of tracks) {
      const open: { id: string; slice: Slice }[] = [];
      for (const slice of slices) {
        const { event, line, startUs, endUs, args } = slice;
        while (open.length > 0 && !encloses(open.at(-1)?.slice, slice)) open.pop();
        const [spanId, parentId] = [prefix + (++spans).toString(16).padStart(8, '0'), open.at(-1)?.id];
        open.push({ id: spanId, slice });
        isRelative ||= baseUs + startUs < EPOCH_US;
        const times = { ts: baseUs + startUs, dur: endUs === Infinity ? undefined : endUs - startUs };
        const attributes = { ...args, category: event.cat, 'thread.id': event.tid };
        const resource = resources.get(event.pid) ?? resources.get(undefined);
        onSpan(
          {
            ph: 'X',
            traceId: open[0]?.id,
            spanId,
            parentId,
            name: event.name,
            ...times,
            attributes,
            resource,
          },
          line,
        );
      }
    }
    const isDamaged = this.#count > MAX_EVENTS;
    const problems = [
      isDamaged && `only the first ${counted(MAX_EVENTS, 'event')} were read`,
      this.#others > 0 &&
        `${counted(this.#others, 'event')} left out: counters, flows and samples are not spans`,
      isRelative && 'its times have no date, and are shown from 1970-01-01',
    ];
    return { problems: problems.filter((problem) => problem !== false), isDamaged };
  }

  /**
   * The resource of each process id. A file is one instance, unless it has several processes. PyTorch lists the devices
   * of one process as processes, so its files are always one instance.
   */
  #resources(pids: readonly unknown[]): Map<unknown, JsonObject> {
    const stem = this.#file.replace(EXTENSIONS, '');
    const isOne = pids.length <= 1 || 'deviceProperties' in this.#envelope;
    const resources = new Map<unknown, JsonObject>([[undefined, { attributes: { 'service.name': stem } }]]);
    for (const [name = stem, namedPids] of Map.groupBy(pids, (pid) => this.#processNames.get(pid)))
      for (const pid of namedPids) {
        const node = isOne ? stem : namedPids.length > 1 ? `${name}-${pid}` : name;
        const attributes = { 'service.name': name, 'service.instance.id': node, 'process.pid': pid };
        resources.set(pid, { attributes });
      }
    return resources;
  }
}

/**
 * The slices of a track, each before the slices within it. An end event closes the latest begin event that is still
 * open.
 */
function pairEvents(events: readonly { event: JsonObject; line: number }[]): Slice[] {
  const [slices, open]: [Slice[], Slice[]] = [[], []];
  for (const { event, line } of events.toSorted((a, b) => Number(a.event.ts) - Number(b.event.ts))) {
    const [phase, startUs, args] = [String(event.ph).toUpperCase(), Number(event.ts), membersOf(event.args)];
    if (phase === 'E') {
      const begun = open.pop();
      if (begun) Object.assign(begun, { endUs: startUs, args: { ...begun.args, ...args } });
      continue;
    }
    const durationUs = phase === 'B' || phase === 'X' ? (asNumber(event.dur) ?? Infinity) : 0;
    const slice = { event, line, startUs, endUs: startUs + durationUs, args };
    slices.push(slice);
    if (phase === 'B') open.push(slice);
  }
  return slices.sort((a, b) => a.startUs - b.startUs || b.endUs - a.endUs || 0);
}

function encloses(outer: Slice | undefined, inner: Slice): boolean {
  return outer !== undefined && inner.startUs < outer.endUs && inner.endUs <= outer.endUs;
}

export function isChromeSpan(value: JsonObject): boolean {
  return value.ph === 'X' && 'spanId' in value;
}

export function readChromeSpan(value: JsonObject): Span {
  const { error, message } = readAttributes(value.attributes);
  const { service = '', host } = readAttributes(membersOf(value.resource).attributes);
  const startUs = Math.round(Number(value.ts));
  return createSpan(String(value.traceId), String(value.spanId), {
    parentId: asString(value.parentId),
    service,
    host: host === service ? undefined : host,
    operation: asString(value.name) ?? '',
    startUs,
    durationUs: Math.round(Number(value.ts) + Number(value.dur)) - startUs,
    error,
    message,
  });
}
