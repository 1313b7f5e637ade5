import { type Excerpt, excerptOf } from '../facts/excerpt.ts';
import { classThrownIn, thrownIn } from '../facts/thrown-in.ts';
import type { LogEvent } from '../logs/event.ts';
import type { RequestReader } from '../logs/requests/served-request.ts';
import type { Rule } from '../signals/phrase-index.ts';
import type { SignalMatch } from '../signals/signal.ts';
import type { Template } from '../templates/template-miner.ts';
import type { Tally } from './excerpt-log.ts';
import type { StreamScan } from './stream-scan.ts';
import type { Variant } from './variants.ts';

/** What is known of a kind of line after its first excerpt. */
export interface ShapeInfo {
  template: Template;
  signals: readonly string[];
  /** Phrases of those whose wording holds values that differ from record to record. */
  capturing: readonly Rule[];
  /** The others, as the first record of the kind states them. */
  plain: readonly SignalMatch[];
  /** How many more lines of it are read for names, by stream; all of them where a stream is missing. */
  hintsLeft: Map<StreamScan, number>;
  /** Whether it says that the process ends. */
  ends: boolean;
  tally: Tally;
  /**
   * By what the shape of a JSON record leaves out: its level and, with `hasTraceField`, the cause in its stack trace.
   * Undefined where the table of variants was full.
   */
  variants: Map<string | undefined, Variant | undefined>;
  hasTraceField: boolean;
  readRequest: RequestReader | undefined;
}

const THROWN = ' <- ';

/**
 * What the template of a record is mined from: its message and, of an error with a stack trace, the class of what was thrown.
 * Frameworks tell of all exceptions in the same words, so that a new one would hide among the everyday ones.
 */
export function templateInput(event: LogEvent): string {
  const { message, level } = event;
  if (level !== 'error' && level !== 'fatal') return message;
  const thrown = classThrownIn(event.own ?? event);
  // A bare `Error:` is how many a program begins a further line.
  return thrown === undefined || thrown === 'Error' ? message : message + THROWN + thrown;
}

/** The text of a template without that class: read as words, names of exceptions mislead. */
export function stripExceptionClass(template: string): string {
  const at = template.lastIndexOf(THROWN);
  return at < 0 ? template : template.slice(0, at);
}

/** The first record of a kind. */
export interface TemplateOrigin extends Excerpt {
  /** The line of its stack trace that names the error. */
  thrown: string | undefined;
}

/** What is kept of the record with which a kind begins. */
export function templateOrigin(file: string, event: LogEvent): TemplateOrigin {
  const raw = thrownIn(event);
  return { ...excerptOf(file, event), thrown: raw && excerptOf(file, { ...event, raw }).text };
}
