import type { Signal } from '../../catalog/patterns/names.ts';
import { distinct, groupBy } from '../../common/collections.ts';
import { isProblem, type Level, type LogEvent } from '../../logs/event.ts';
import { errorTexts } from '../../logs/fields/attributes.ts';
import { hasRest, LazyEvent } from '../../logs/lazy-event.ts';
import { parseStackTrace } from '../../logs/stack-trace.ts';
import { formOf } from '../../logs/templates/message-form.ts';
import { shapeOf } from '../../logs/templates/shape.ts';
import type { Template } from '../../logs/templates/template-miner.ts';
import { continuationLines } from '../read/stack-traces.ts';
import { codesInRecord, codesInText } from './error-codes.ts';
import { peersAmong } from './named-peers.ts';

/**
 * Records that a reader would call the same line: they have one level, one wording and one error. A kind is finer than
 * a template, which would hide a new exception behind a routine message.
 */
export interface LineKind {
  /** The level, template text and detail as a key, which is equal for the same kind in another scan. */
  key: string;
  templateId: number;
  level: Level | undefined;
  /** The form of its root cause, error field or continuation lines, then any status code (`code=503`). May be empty. */
  detail: string;
  /** The expected peers that its records name. Only complaints are told apart by them. */
  peers?: readonly string[];
  signals: readonly Signal[];
}

export interface ShapeKind {
  /** The kind without a code. Undefined if there were too many kinds. */
  kind: LineKind | undefined;
  /** Where its records may have a code. An indexed `line` is searched without being parsed. */
  codesIn: 'line' | 'record' | undefined;
}

/** The properties of a shape that the kinds of its records depend on. */
export interface ShapeTraits {
  template: Template;
  signals: readonly Signal[];
  hasTraceField: boolean;
  /** Its kinds, by what the shape of a JSON record omits: the level and, with `hasTraceField`, the trace's cause. */
  kinds: Map<string | undefined, ShapeKind>;
}

export const MAX_KINDS = 20_000;
/** Extra capacity for errors, so that a flood of other templates cannot hide them. */
const MAX_ERROR_KINDS = 5_000;
const MAX_KINDS_PER_SHAPE = 256;
/** A code is a variable, and splits no kind, above `repeated` values, or above `unique` if they rarely repeat. */
const MAX_CODES = { repeated: 32, unique: 8 };
const DETAIL_LINES = 3;
const DETAIL_TOKENS = 40;

/** Assigns records to kinds. All logs of a pass share one object for each. */
export class LineKinds {
  readonly #byKey = new Map<string, LineKind>();
  readonly #merged = new Map<LineKind, LineKind>();
  /** For each kind without a code: how many of its records have one, and its kinds by code. */
  readonly #codes = new Map<LineKind, { records: number; kinds: Map<string, LineKind> }>();

  readonly #peers: readonly string[];

  /** @param peers those that expected lines name */
  constructor(peers: readonly string[] = []) {
    this.#peers = peers;
  }

  /** The kind of a record. Undefined if the kind is new and there are too many. */
  of(event: LogEvent, known: ShapeTraits): LineKind | undefined {
    const { kinds, hasTraceField } = known;
    const key = hasTraceField
      ? `${event.level} ${shapeOf(parseStackTrace(event)?.cause ?? '')}`
      : event.level;
    let found = kinds.get(key);
    if (found === undefined) {
      found = this.#learn(event, known);
      if (kinds.size < MAX_KINDS_PER_SHAPE) kinds.set(key, found);
    }
    const { kind, codesIn } = found;
    const coded = kind && codesIn ? this.#withCode(kind, event, codesIn) : kind;
    const isComplaint = isProblem(event.level) || known.signals.length > 0;
    const own = coded && isComplaint && this.#peers.length > 0 ? this.#withPeers(coded, event) : coded;
    return own && this.#merged.size > 0 ? (this.#merged.get(own) ?? own) : own;
  }

  /**
   * Merges the kinds that a reader would call the same line, which shows only when all records were seen. From then on
   * `of` gives the merged kinds.
   * @param logged the kinds that have records, in the order of their first records
   * @param finalId a template's id after similar templates are merged
   * @returns the kind that stands for each of them
   */
  merge(
    logged: readonly LineKind[],
    finalId: (templateId: number) => number,
  ): ReadonlyMap<LineKind, LineKind> {
    const withoutCode = new Map<LineKind, LineKind>();
    for (const [plain, { records, kinds }] of this.#codes)
      if (kinds.size > (records < 2 * kinds.size ? MAX_CODES.unique : MAX_CODES.repeated))
        for (const kind of kinds.values()) withoutCode.set(kind, plain);
    const byTemplate = groupBy(
      distinct(logged.map((kind) => withoutCode.get(kind) ?? kind)),
      ({ templateId, level, peers }) => `${finalId(templateId)} ${level} ${peers}`,
    );
    for (const [first, ...others] of [...byTemplate.values()].flatMap(groupAlike)) {
      if (first === undefined) continue;
      const merged = { ...first, templateId: finalId(first.templateId) };
      for (const kind of [first, ...others]) this.#merged.set(kind, merged);
    }
    for (const [kind, plain] of withoutCode) this.#merged.set(kind, this.#merged.get(plain) ?? plain);
    return this.#merged;
  }

  #learn(event: LogEvent, { template, signals }: ShapeTraits): ShapeKind {
    const { level } = event;
    const detail = errorDetail(event);
    const key = `${level ?? ''}\0${template.text}\0${detail}`;
    const kind = this.#intern({ key, templateId: template.id, level, detail, signals });
    const codes = isProblem(level) ? codesInRecord(event) : undefined;
    // A shape omits numeric fields, so a later record may have a code that the first lacks.
    if (codes === undefined || (codes === '' && event.fields === undefined))
      return { kind, codesIn: undefined };
    return { kind, codesIn: !hasRest(event) && codes === codesInText(event.raw) ? 'line' : 'record' };
  }

  #withCode(plain: LineKind, event: LogEvent, codesIn: ShapeKind['codesIn']): LineKind {
    const known = this.#codes.get(plain) ?? { records: 0, kinds: new Map<string, LineKind>() };
    if (known.kinds.size > MAX_CODES.repeated) return plain;
    const code =
      codesIn === 'line' && event instanceof LazyEvent ? codesInText(event.raw) : codesInRecord(event);
    if (code === '') return plain;
    if (known.records++ === 0) this.#codes.set(plain, known);
    let kind = known.kinds.get(code);
    if (kind === undefined) {
      const detail = `${plain.detail} code=${code}`.trimStart();
      kind = this.#intern({ ...plain, key: `${plain.key}\0${code}`, detail }) ?? plain;
      known.kinds.set(code, kind);
    }
    return kind;
  }

  #withPeers(plain: LineKind, { raw }: LogEvent): LineKind {
    const peers = peersAmong(this.#peers, raw);
    return (peers.length > 0 && this.#intern({ ...plain, key: `${plain.key}\0${peers}`, peers })) || plain;
  }

  #intern(kind: LineKind): LineKind | undefined {
    const { key, level } = kind;
    const limit = MAX_KINDS + (level === 'error' || level === 'fatal' ? MAX_ERROR_KINDS : 0);
    if (!this.#byKey.has(key) && this.#byKey.size < limit) this.#byKey.set(key, kind);
    return this.#byKey.get(key);
  }
}

/** A word with at most this many values is a state (`became leader`, `became follower`). With more it is a variable. */
const MAX_STATES = 4;

const MAX_DETAILS = 12;

/** Groups the kinds of one template and level: by wording if there are few, else by error, else by exception type. */
function groupAlike(all: LineKind[]): LineKind[][] {
  if (all.length <= MAX_STATES) return all.map((one) => [one]);
  const byDetail = groupBy(all, ({ detail, signals }) => `${detail} ${signals}`);
  if (byDetail.size <= MAX_DETAILS) return [...byDetail.values()];
  const byType = groupBy(all, ({ detail }) => detail.split(' ', 1)[0]);
  return byType.size <= MAX_DETAILS ? [...byType.values()] : [all];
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
