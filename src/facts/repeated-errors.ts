import { type LogEvent, lineNumberAt } from '../logs/event.ts';
import type { Excerpt } from './excerpt.ts';
import { compareExcerpts, excerptOf, makeExcerpt } from './excerpt.ts';
import type { RepeatedErrorFact } from './fact.ts';
import { thrownIn } from './thrown-in.ts';

/** What one complaint, word for word, was seen of. */
interface Complaint {
  count: number;
  firstMs: number;
  lastMs: number;
  /** Its first record, and the line of that which names the error. */
  seen: Excerpt[];
}

const MAX_COMPLAINTS = 512;
const MAX_TEXT = 200;
/** An error amid a message: `task 9 failed: ValueError: sheet 17 has no colour`. */
const WITHIN = /(?<!\w)\w{0,80}(?:Error|Exception|Failure|Panic|Fault|_error|_exception)\w{0,40}: \S/;
const MAX_MESSAGE = 800;
const ID = /\d{2,}/g;
/** How long a try took names nothing. */
const DURATION = /(?<![\w.])\d{1,9}(?:\.\d{1,9})? ?ms(?!\w)/g;
/** Where in the program it happened: `init/4(line:71)`, `{line,481}`, `Sheet.java:120`, `File "sheet.py", line 17`. */
const IN_CODE = /(?:line[:, ]{1,2}|\.[a-z]{1,6}:)\d+/gi;
/** So often a thing fails; of so many things, so often in all, they are many. */
const TIMES_EACH = 5;
const MANY_THINGS = 2;
const MANY_TIMES = 40;
/** The same thing fails again so soon. */
const AGAIN_MS = 10_000;
/** One failure told in many lines is over sooner. */
const MIN_DURATION_MS = 5_000;

/**
 * Errors that say the same of the same things, word for word: work that fails is tried again for ever, under whatever new
 * id (a poison message).
 */
export class RepeatedErrors {
  readonly #complaints = new Map<string, Complaint>();

  add(event: LogEvent, file: string): void {
    const { level, timeMs, rest } = event;
    const isError = level === 'error' || level === 'fatal';
    // Some tell of an error as news, and give its stack all the same.
    if ((!isError && rest === undefined) || timeMs === undefined) return;
    const text = complaintOf(event, isError);
    if (text === undefined) return;
    const known = this.#complaints.get(text);
    if (known !== undefined) {
      known.count++;
      known.lastMs = Math.max(known.lastMs, timeMs);
    } else if (this.#complaints.size < MAX_COMPLAINTS)
      this.#complaints.set(text, {
        count: 1,
        firstMs: timeMs,
        lastMs: timeMs,
        seen: [excerptOf(file, event), ...thrownOf(event, file)],
      });
  }

  merge(other: RepeatedErrors): void {
    for (const [text, theirs] of other.#complaints) {
      const own = this.#complaints.get(text);
      if (own === undefined) this.#complaints.set(text, theirs);
      else {
        own.count += theirs.count;
        own.firstMs = Math.min(own.firstMs, theirs.firstMs);
        own.lastMs = Math.max(own.lastMs, theirs.lastMs);
      }
    }
  }

  /** The things that fail again and again, told once for each kind of complaint. */
  facts(stream: string): RepeatedErrorFact[] {
    const kinds = new Map<string, Complaint[]>();
    for (const [text, complaint] of this.#complaints) {
      const kind = text.replace(ID, '#');
      kinds.set(kind, [...(kinds.get(kind) ?? []), complaint]);
    }
    return [...kinds].flatMap(([what, all]) => {
      const again = all.filter(
        ({ count, firstMs, lastMs }) => count >= TIMES_EACH && (lastMs - firstMs) / count <= AGAIN_MS,
      );
      const times = again.reduce((sum, { count }) => sum + count, 0);
      const startMs = Math.min(...again.map(({ firstMs }) => firstMs));
      const endMs = Math.max(...again.map(({ lastMs }) => lastMs));
      if (again.length === 0 || endMs - startMs < MIN_DURATION_MS) return [];
      return [
        {
          kind: 'repeated-error',
          stream,
          startMs,
          endMs,
          excerpts: again
            .flatMap(({ seen }) => seen)
            .sort(compareExcerpts)
            .slice(0, 8),
          what,
          things: again.length,
          times,
          many: again.length >= MANY_THINGS && times >= MANY_TIMES,
        },
      ];
    });
  }
}

function thrownOf(event: LogEvent, file: string): Excerpt[] {
  const thrown = thrownIn(event);
  if (thrown === undefined) return [];
  return [
    makeExcerpt(file, lineNumberAt(event, (event.rest?.lastIndexOf(thrown) ?? 0) + 1), event.timeMs, thrown),
  ];
}

/** The words of an error that names a thing by a number; what stands before it is of this try alone, unless it alone names one. */
function complaintOf(event: LogEvent, isError: boolean): string | undefined {
  const thrown = thrownIn(event);
  if (thrown === undefined && !isError) return undefined;
  const message = event.message.slice(0, MAX_MESSAGE).replace(DURATION, '#');
  const at = thrown === undefined && message.includes(': ') ? message.search(WITHIN) : 0;
  const text = (thrown ?? message.slice(Math.max(0, at))).slice(0, MAX_TEXT);
  if (namesThing(text)) return text;
  const whole = message.slice(0, MAX_TEXT);
  return (at > 0 || (isError && thrown !== undefined)) && namesThing(whole) ? whole : undefined;
}

/** A value that could not be read: `For input string: "twelve"`. */
const VALUE = /: "[^"]{1,60}"/;

function namesThing(text: string): boolean {
  return VALUE.test(text) || text.replace(IN_CODE, '').search(ID) >= 0;
}
