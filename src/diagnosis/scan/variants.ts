import { isProblem, type LogEvent } from '../../logs/event.ts';
import { errorTexts } from '../../logs/fields/attributes.ts';
import { hasRest, LazyEvent } from '../../logs/lazy-event.ts';
import { parseStackTrace } from '../../logs/stack-trace.ts';
import { formOf } from '../../logs/templates/message-form.ts';
import { shapeOf } from '../../logs/templates/shape.ts';
import type { Variant } from '../summary/summary.ts';
import { codesInRecord, codesInText } from './error-codes.ts';
import { continuationLines } from './record-sample.ts';
import type { KnownShape, ShapeVariant } from './record-template.ts';

export const MAX_VARIANTS = 20_000;
/** Extra capacity for errors, so that a flood of other templates cannot hide them. */
const MAX_ERROR_VARIANTS = 5_000;
const MAX_VARIANTS_PER_SHAPE = 256;
/** A code with more values is a variable. So is one with more than `unique` values that rarely repeat. */
const MAX_CODES = { repeated: 32, unique: 8 };
const DETAIL_LINES = 3;
const DETAIL_TOKENS = 40;

/** Assigns records to variants. All logs of a pass share one object for each. */
export class Variants {
  readonly #byKey = new Map<string, Variant>();
  /** By the variant without a code. */
  readonly #codes = new Map<Variant, { records: number; variants: Map<string, Variant> }>();

  /** Undefined if the variant is new and there are too many. */
  of(event: LogEvent, known: KnownShape): Variant | undefined {
    const { variants, hasTraceField } = known;
    const key = hasTraceField
      ? `${event.level} ${shapeOf(parseStackTrace(event)?.cause ?? '')}`
      : event.level;
    let found = variants.get(key);
    if (found === undefined) {
      found = this.#learn(event, known);
      if (variants.size < MAX_VARIANTS_PER_SHAPE) variants.set(key, found);
    }
    const { variant, codesIn } = found;
    return variant && codesIn ? this.#withCode(variant, event, codesIn) : variant;
  }

  /** The variants whose code has turned out to be a variable, each with the variant that replaces it. */
  replacements(): Map<Variant, Variant> {
    const replacements = new Map<Variant, Variant>();
    for (const [plain, { records, variants }] of this.#codes)
      if (variants.size > (records < 2 * variants.size ? MAX_CODES.unique : MAX_CODES.repeated))
        for (const variant of variants.values()) replacements.set(variant, plain);
    return replacements;
  }

  #learn(event: LogEvent, { template, signals }: KnownShape): ShapeVariant {
    const { level } = event;
    const detail = errorDetail(event);
    const key = `${level ?? ''}\0${template.text}\0${detail}`;
    const variant = this.#intern({ key, templateId: template.id, level, detail, signals });
    const codes = isProblem(level) ? codesInRecord(event) : undefined;
    // A shape omits numeric fields, so a later record may have a code that the first lacks.
    if (codes === undefined || (codes === '' && event.fields === undefined))
      return { variant, codesIn: undefined };
    return { variant, codesIn: !hasRest(event) && codes === codesInText(event.raw) ? 'line' : 'record' };
  }

  #withCode(plain: Variant, event: LogEvent, codesIn: ShapeVariant['codesIn']): Variant {
    const known = this.#codes.get(plain) ?? { records: 0, variants: new Map<string, Variant>() };
    if (known.variants.size > MAX_CODES.repeated) return plain;
    const code =
      codesIn === 'line' && event instanceof LazyEvent ? codesInText(event.raw) : codesInRecord(event);
    if (code === '') return plain;
    if (known.records++ === 0) this.#codes.set(plain, known);
    let variant = known.variants.get(code);
    if (variant === undefined) {
      const detail = `${plain.detail} code=${code}`.trimStart();
      variant = this.#intern({ ...plain, key: `${plain.key}\0${code}`, detail }) ?? plain;
      known.variants.set(code, variant);
    }
    return variant;
  }

  #intern(variant: Variant): Variant | undefined {
    const { key, level } = variant;
    const limit = MAX_VARIANTS + (level === 'error' || level === 'fatal' ? MAX_ERROR_VARIANTS : 0);
    if (!this.#byKey.has(key) && this.#byKey.size < limit) this.#byKey.set(key, variant);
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
