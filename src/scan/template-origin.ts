import type { Excerpt } from '../facts/excerpt.ts';
import { excerptOf } from '../facts/excerpt.ts';
import { thrownIn } from '../facts/thrown-in.ts';
import type { LogEvent } from '../logs/event.ts';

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
