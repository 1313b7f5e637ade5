/**
 * Separates the markup of an XML test report, such as JUnit's, from the text that the tests printed or threw. Only that
 * text is read as a log. Character data is the content of a CDATA section.
 */

import { partitionPoint } from '#common/binary-search';
import type { LogEvent } from '#formats/logs/event';

const HEAD_BYTES = 16_384;
const ROOT = /<(?:testsuites?|robot|test-run|test-results|TestRun)[\s>]/;
/** The elements with what a test printed or threw. */
const EMBEDDING = /<(?:msg|system-out|system-err|failure|error|output|StdOut|StdErr)[\s>]/;
/** Java's `<init>` stands unescaped in character data. */
const MARKUP = /<!\[CDATA\[|\]\]>|<(?!(?:cl)?init>)[?/]?[a-zA-Z][^<>]{0,2000}>/g;
/** What Robot Framework writes about a step, between the messages. */
const DESCRIPTION = /^<(?:doc|arg|var|stat|tag)[\s>]/;
const DATA_BOUND = /(<!\[CDATA\[|\]\]>)/;
const ENTITIES: Record<string, string> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/**
 * Tracks the lines of a report that only give its structure. These are most of its lines, and belong to no log record.
 */
export class ReportMarkup {
  /** The offset of each run of such lines. */
  readonly #starts: number[] = [];
  #followsMarkup = false;
  /** In character data, tags are what a test printed. */
  #isInData = false;
  /** The offsets of the lines in which character data begins or ends, in turn. */
  readonly #dataBounds: number[] = [];

  /** Undefined unless a text with these first bytes is a report. */
  static of(bytes: Buffer): ReportMarkup | undefined {
    const head = bytes.toString('utf8', 0, HEAD_BYTES);
    return head.trimStart().startsWith('<') && ROOT.test(head) ? new ReportMarkup() : undefined;
  }

  /**
   * Takes each line in order, and tells whether it is markup. The first line never is, so that every report has a
   * record.
   */
  takes(line: string, offset: number, isFirst: boolean): boolean {
    const [opened, closed] = [line.lastIndexOf('<![CDATA['), line.lastIndexOf(']]>')];
    const isTaken = !isFirst && !this.#isInData && opened < 0 && isStructure(line.trim());
    if (opened !== closed && this.#isInData !== opened > closed) {
      this.#isInData = !this.#isInData;
      this.#dataBounds.push(offset);
    }
    if (isTaken && !this.#followsMarkup) this.#starts.push(offset);
    this.#followsMarkup = isTaken;
    return isTaken;
  }

  /** Whether the line at an offset starts inside character data. */
  isInData(offset: number): boolean {
    const bounds = this.#dataBounds;
    return partitionPoint(bounds.length, (i) => (bounds[i] ?? 0) < offset) % 2 === 1;
  }

  /** Where the first markup after an offset starts. */
  startAfter(offset: number): number | undefined {
    const starts = this.#starts;
    return starts[partitionPoint(starts.length, (i) => (starts[i] ?? 0) <= offset)];
  }
}

function isStructure(line: string): boolean {
  if (!line.startsWith('<') || !line.endsWith('>') || EMBEDDING.test(line)) return false;
  return DESCRIPTION.test(line) || textOf(line) === '';
}

/** Whether a record of a report has nothing that a test printed or threw. */
export function isMarkup({ raw, rest = [] }: Pick<LogEvent, 'raw' | 'rest'>): boolean {
  const text = [raw, ...rest].join('\n');
  return raw.trimStart().startsWith('<') && !(EMBEDDING.test(text) && textOf(text) !== '');
}

/**
 * A record of a report as it is quoted. Its lines keep their positions.
 * @param isInData whether it starts inside character data, which stays as it is
 */
export function withoutMarkup(event: LogEvent, isInData: boolean): LogEvent {
  if (!isInData && isMarkup(event)) return event;
  const [raw = '', ...rest] = textsOf([event.raw, ...(event.rest ?? [])], isInData);
  const header = event.raw.slice(0, Math.max(0, event.raw.indexOf(event.message)));
  const [, message = ''] = textsOf([header, event.message], isInData);
  return { ...event, ...(event.rest && { rest }), own: undefined, raw, message };
}

function textsOf(lines: readonly string[], startsInData: boolean): string[] {
  let isInData = startsInData;
  return lines.map((line) => {
    let text = '';
    for (const part of line.split(DATA_BOUND)) {
      if (part === (isInData ? ']]>' : '<![CDATA[')) isInData = !isInData;
      else text += isInData ? part : textOf(part);
    }
    return text.trimEnd();
  });
}

function textOf(xml: string): string {
  return xml
    .replace(MARKUP, '')
    .replace(/&(lt|gt|amp|quot|apos);/g, (entity, name: string) => ENTITIES[name] ?? entity)
    .trimEnd();
}
