import { cleanText } from '../../common/safety/clean-text.ts';
import { maskFields, maskRewritten, maskSecrets } from '../../common/safety/mask-secrets.ts';
import { mapStrings } from '../../common/safety/safe-output.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import type { LogEvent } from '../../logs/event.ts';
import { isJsonRecord } from '../../logs/fields/record-values.ts';
import { findTraceIds } from '../../logs/fields/trace-ids.ts';
import { findMembers } from '../../logs/formats/json/members.ts';
import { isMaskedByContext, type QueryRecord } from '../../logs/query/record-fields.ts';
import { MessageShapes } from '../../logs/query/shape-memo.ts';
import { TemplateMiner } from '../../logs/templates/template-miner.ts';
import { typed } from '../values.ts';
import type { TableWriter } from './table-writer.ts';
import type { ValueMasker } from './value-masker.ts';

/** A longer record may have been truncated, or be one of a batch. */
const MAX_PLAIN_CHARS = 4000;

/** Turns log records into rows of `logs`. A record of an index is parsed only for its text or for a new template. */
export class LogRows {
  readonly #writer: TableWriter;
  readonly #masker: ValueMasker;
  readonly #miner = new TemplateMiner();
  readonly #shapes = new MessageShapes();
  readonly #idByShape = new Map<number, number>();

  constructor(writer: TableWriter, masker: ValueMasker) {
    this.#writer = writer;
    this.#masker = masker;
  }

  add(record: QueryRecord): void {
    const { parts } = this.#writer.scope;
    const { event, node, file } = record;
    const { timeMs, resource } = event;
    if (
      !parts.includes('logs') ||
      !this.#writer.hasTime(timeMs) ||
      !this.#writer.hasNode('logs', node, event.node, resource?.service, resource?.host)
    )
      return;
    const text = parts.includes('log text') ? maskedText(event, this.#masker) : undefined;
    const traceId = text && findTraceIds(event)?.traceId;
    this.#writer.add('logs', timeMs, [
      this.#masker.text(resource?.service ?? node),
      this.#masker.text(node),
      event.level,
      text && event.component && text.safe(event.component),
      text?.message,
      parts.includes('log templates') ? this.#templateId(event, text) : undefined,
      traceId && text?.safe(traceId),
      this.#masker.text(file),
      event.line,
      text && this.#attributes(record, text),
    ]);
  }

  /** The text of each id in the column `template`. Call it after the last record. */
  templates(): [number, string][] {
    const texts = new Map(this.#miner.templates().map(({ id, text }) => [id, text]));
    return [...new Set(this.#idByShape.values())].map((id) => [id, texts.get(this.#miner.resolve(id)) ?? '']);
  }

  /** The first message of a shape stands for the others, whether or not their text is loaded. */
  #templateId(event: LogEvent, text: MaskedText | undefined): number {
    const shape = this.#shapes.of(event);
    let id = this.#idByShape.get(shape);
    if (id === undefined) {
      const { message, isContinued } = text ?? maskedText(event, this.#masker);
      id = this.#miner.add(isContinued ? (message.split('\n', 1)[0] ?? '') : message).id;
      this.#idByShape.set(shape, id);
    } else this.#miner.count({ id });
    return id;
  }

  #attributes(record: QueryRecord, { isPlain, hasSecret }: MaskedText): string {
    const isVerbatim = isPlain && record.event.envelope === undefined && record.header === undefined;
    const attributes = attributesOf(record);
    for (const key in attributes) this.#masker.measures.add(key, attributes[key]);
    return JSON.stringify(isVerbatim ? attributes : this.#mask(attributes, hasSecret ? record : undefined));
  }

  /** @param record given if its lines hold a secret, which may be recognizable only there */
  #mask(attributes: Record<string, unknown>, record: QueryRecord | undefined): Record<string, unknown> {
    const masked: Record<string, unknown> = Object.create(null);
    for (const [name, value] of Object.entries(attributes)) {
      const key = this.#masker.text(name);
      if (typeof value === 'object') {
        const maskText = (text: string): string => this.#masker.text(text);
        masked[key] = mapStrings(maskFields({ [name]: value })[name], maskText, maskText);
      } else if (record?.quote(name, String(value)) === REDACTED) masked[key] = REDACTED;
      else {
        const text = record === undefined ? String(value) : maskRewritten(String(value), record.event.raw);
        masked[key] = typed(this.#masker.attribute(name, text));
      }
    }
    return masked;
  }
}

type MaskedText = ReturnType<typeof maskedText>;

/** The masked message of a record, and `safe`, which masks any other part of it. */
function maskedText(event: LogEvent, masker: ValueMasker) {
  const { raw, rest = [] } = event.own ?? event;
  const lines = rest.length === 0 ? raw : [raw, ...rest].join('\n');
  const clean = cleanText(lines);
  const hasSecret = maskSecrets(clean) !== clean;
  // The parts of such a record are verbatim parts of lines without a secret, so they need no masking of their own.
  const isPlain = !hasSecret && clean === lines && lines.length < MAX_PLAIN_CHARS && !lines.includes('\\');
  const safe = (text: string): string => {
    if (isPlain && lines.includes(text)) return text;
    if (!hasSecret) return masker.text(text);
    return isMaskedByContext(text, lines) ? REDACTED : masker.text(maskRewritten(text, lines));
  };
  const isContinued = rest.length > 0 && !isJsonRecord(event);
  const message = safe(isContinued ? [event.message, ...rest].join('\n') : event.message);
  return { message, safe, isContinued, isPlain, hasSecret };
}

/** The named values of a record, except those that are columns. */
function attributesOf(record: QueryRecord): Record<string, unknown> {
  const { fields, message, own, pid } = record.event;
  const { time, level } = fields === undefined ? {} : findMembers(fields);
  const attributes: Record<string, unknown> = Object.create(null);
  for (const [name, value] of record.writtenFields())
    if (value !== message && value !== own?.raw && name !== time?.key && name !== level?.key)
      attributes[name] = typeof value === 'string' ? typed(value) : value;
  if (pid !== undefined) attributes.pid ??= pid;
  return attributes;
}
