import { classThrownIn } from '../facts/thrown-in.ts';
import type { LogEvent } from '../logs/event.ts';

const THROWN = ' <- ';

/**
 * What the template of a record is mined from: its message and, of an error with a stack trace, the class of what was thrown.
 * Frameworks tell of all exceptions in the same words, so that a new one would hide among the everyday ones.
 */
export function kindText(event: LogEvent): string {
  const { message, level } = event;
  if (level !== 'error' && level !== 'fatal') return message;
  const thrown = classThrownIn(event.own ?? event);
  // A bare `Error:` is how many a program begins a further line.
  return thrown === undefined || thrown === 'Error' ? message : message + THROWN + thrown;
}

/** The text of a template without that class: read as words, names of exceptions mislead. */
export function withoutThrown(template: string): string {
  const at = template.lastIndexOf(THROWN);
  return at < 0 ? template : template.slice(0, at);
}
