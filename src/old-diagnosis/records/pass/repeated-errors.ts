import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { type LogEvent, lineNumberAt } from '../../../logs/event.ts';
import { hasRest } from '../../../logs/lazy-event.ts';
import { compareExcerpts, type Excerpt, excerptOf, makeExcerpt } from '../../read/excerpt.ts';
import type { FactBase } from '../../read/fact.ts';
import { exceptionLine } from '../../read/stack-traces.ts';

/** A fact that the same error recurs for the same inputs. */
export interface RepeatedErrorFact extends FactBase {
  kind: 'repeated-error';
  times: number;
}

/** The occurrences of one exact error text. */
interface ErrorStats {
  count: number;
  firstMs: number;
  lastMs: number;
  /** Its first record, and the line of that record that names the exception. */
  excerpts: Excerpt[];
}

const MAX_ERRORS = 512;
const MAX_TEXT = 200;
/** An error inside a message: `task 9 failed: ValueError: sheet 17 has no color`. */
const INLINE_ERROR = /(?<!\w)\w{0,80}(?:Error|Exception|Failure|Panic|Fault|_error|_exception)\w{0,40}: \S/;
const MAX_MESSAGE = 800;
const ID = /\d{2,}/g;
/** A duration in ms. It is masked, because it does not identify an input. */
const DURATION = /(?<![\w.])\d{1,9}(?:\.\d{1,9})? ?ms(?!\w)/g;
/** Source locations: `init/4(line:71)`, `{line,481}`, `Sheet.java:120`, `File "sheet.py", line 17`. */
const IN_CODE = /(?:line[:, ]{1,2}|\.[a-z]{1,6}:)\d+/gi;
const MIN_REPEATS = 5;
/** The maximum mean interval between the repeats. */
const MAX_INTERVAL_MS = 10_000;
/** The shortest time that the repeats must span, which excludes a single failure that is logged in many lines. */
const MIN_DURATION_MS = 5_000;

/**
 * Finds errors that repeat verbatim and name the same input. This shows work that is retried forever, even if each
 * attempt has a new id (a poison message).
 */
export class RepeatedErrors {
  readonly #errors = new Map<string, ErrorStats>();

  /** Counts a record's error if it names an input. A repeat counts as `weight` records. */
  add(event: LogEvent, file: string, weight = 1): void {
    const { level, timeMs } = event;
    const isError = level === 'error' || level === 'fatal';
    // Some programs log an error at a lower level but still attach its stack trace.
    if ((!isError && !hasRest(event)) || timeMs === undefined) return;
    const text = errorText(event, isError);
    if (text === undefined) return;
    const known = this.#errors.get(text);
    if (known !== undefined) {
      known.count += weight;
      known.lastMs = Math.max(known.lastMs, timeMs);
    } else if (this.#errors.size < MAX_ERRORS)
      this.#errors.set(text, {
        count: 1,
        firstMs: timeMs,
        lastMs: timeMs,
        excerpts: [excerptOf(file, event), ...exceptionExcerpts(event, file)],
      });
  }

  merge(other: RepeatedErrors): void {
    for (const [text, theirs] of other.#errors) {
      const own = this.#errors.get(text);
      if (own === undefined) this.#errors.set(text, theirs);
      else {
        own.count += theirs.count;
        own.firstMs = Math.min(own.firstMs, theirs.firstMs);
        own.lastMs = Math.max(own.lastMs, theirs.lastMs);
      }
    }
  }

  /** One fact for each group of repeated errors that differ only in their numbers. */
  facts(stream: string): RepeatedErrorFact[] {
    const groups = groupBy(this.#errors, ([text]) => text.replace(ID, '#'));
    return [...groups.values()].flatMap((group) => {
      const repeated = group
        .map(([, error]) => error)
        .filter(
          ({ count, firstMs, lastMs }) =>
            count >= MIN_REPEATS && (lastMs - firstMs) / count <= MAX_INTERVAL_MS,
        );
      const times = sumBy(repeated, ({ count }) => count);
      const startMs = Math.min(...repeated.map(({ firstMs }) => firstMs));
      const endMs = Math.max(...repeated.map(({ lastMs }) => lastMs));
      if (repeated.length === 0 || endMs - startMs < MIN_DURATION_MS) return [];
      return [
        {
          kind: 'repeated-error',
          stream,
          startMs,
          endMs,
          excerpts: repeated
            .flatMap(({ excerpts }) => excerpts)
            .sort(compareExcerpts)
            .slice(0, 8),
          times,
        },
      ];
    });
  }
}

function exceptionExcerpts(event: LogEvent, file: string): Excerpt[] {
  const exception = exceptionLine(event);
  if (exception === undefined) return [];
  return [
    makeExcerpt(
      file,
      lineNumberAt(event, (event.rest?.lastIndexOf(exception) ?? 0) + 1),
      event.timeMs,
      exception,
    ),
  ];
}

/**
 * The error text, if it names an input. The part of the message before the error is specific to one attempt, so it
 * is included only if the error itself names no input.
 */
function errorText(event: LogEvent, isError: boolean): string | undefined {
  const exception = exceptionLine(event);
  if (exception === undefined && !isError) return undefined;
  const message = event.message.slice(0, MAX_MESSAGE).replace(DURATION, '#');
  const at = exception === undefined && message.includes(': ') ? message.search(INLINE_ERROR) : 0;
  const text = (exception ?? message.slice(Math.max(0, at))).slice(0, MAX_TEXT);
  if (namesInput(text)) return text;
  const full = message.slice(0, MAX_TEXT);
  return (at > 0 || (isError && exception !== undefined)) && namesInput(full) ? full : undefined;
}

/** A value that could not be parsed: `For input string: "twelve"`. */
const VALUE = /: "[^"]{1,60}"/;

function namesInput(text: string): boolean {
  return VALUE.test(text) || text.replace(IN_CODE, '').search(ID) >= 0;
}
