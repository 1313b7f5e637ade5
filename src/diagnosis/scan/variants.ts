import type { LogEvent } from '../../logs/event.ts';
import { errorTexts } from '../../logs/fields/attributes.ts';
import { parseStackTrace } from '../../logs/stack-trace.ts';
import { formOf } from '../../logs/templates/message-form.ts';
import { shapeOf } from '../../logs/templates/shape.ts';
import type { Variant } from '../summary/summary.ts';
import { continuationLines } from './record-sample.ts';
import type { KnownShape } from './record-template.ts';

export const MAX_VARIANTS = 20_000;
/** Extra capacity for errors, so that a flood of other templates cannot hide them. */
const MAX_ERROR_VARIANTS = 5_000;
const MAX_VARIANTS_PER_SHAPE = 256;
const DETAIL_LINES = 3;
const DETAIL_TOKENS = 40;

/** Assigns records to variants. All logs of a pass share one object for each. */
export class Variants {
  readonly #byKey = new Map<string, Variant>();

  /** Undefined if the variant is new and there are too many. */
  of(event: LogEvent, known: KnownShape): Variant | undefined {
    const { variants, hasTraceField } = known;
    const key = hasTraceField
      ? `${event.level} ${shapeOf(parseStackTrace(event)?.cause ?? '')}`
      : event.level;
    let variant = variants.get(key);
    if (variant === undefined && !variants.has(key)) {
      variant = this.#find(event, known, errorDetail(event));
      if (variants.size < MAX_VARIANTS_PER_SHAPE) variants.set(key, variant);
    }
    return variant;
  }

  #find({ level }: LogEvent, { template, signals }: KnownShape, detail: string): Variant | undefined {
    const key = `${level ?? ''}\0${template.text}\0${detail}`;
    const limit = MAX_VARIANTS + (level === 'error' || level === 'fatal' ? MAX_ERROR_VARIANTS : 0);
    if (!this.#byKey.has(key) && this.#byKey.size < limit)
      this.#byKey.set(key, { key, templateId: template.id, level, detail, signals });
    return this.#byKey.get(key);
  }
}

function errorDetail(event: LogEvent): string {
  const trace = parseStackTrace(event);
  const texts =
    trace && trace.cause !== event.message
      ? [trace.cause]
      : [...errorTexts(event), ...continuationLines(event)];
  return texts
    .slice(0, DETAIL_LINES)
    .map((text) => formOf(text).tokens.slice(0, DETAIL_TOKENS).join(' '))
    .join(' ');
}
