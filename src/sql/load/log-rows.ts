import { cleanText } from '../../common/safety/clean-text.ts';
import { maskFields, maskRewritten, maskSecrets } from '../../common/safety/mask-secrets.ts';
import { mapStrings } from '../../common/safety/safe-output.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import { isJsonRecord } from '../../logs/fields/record-values.ts';
import { findTraceIds } from '../../logs/fields/trace-ids.ts';
import { findMembers } from '../../logs/formats/json/members.ts';
import { isMaskedByContext, type QueryRecord } from '../../logs/query/record-fields.ts';
import { shapeOf } from '../../logs/templates/shape.ts';
import { TemplateMiner } from '../../logs/templates/template-miner.ts';
import { typed } from '../values.ts';
import type { TableWriter } from './table-writer.ts';
import type { ValueMasker } from './value-masker.ts';

/** A longer record may have been truncated, or be one of a batch. */
const MAX_PLAIN_CHARS = 4000;

/** Turns log records into rows of `logs`. */
export class LogRows {
  readonly #writer: TableWriter;
  readonly #masker: ValueMasker;
  readonly #miner = new TemplateMiner();
  readonly #idByShape = new Map<number, number>();

  constructor(writer: TableWriter, masker: ValueMasker) {
    this.#writer = writer;
    this.#masker = masker;
  }

  add(record: QueryRecord): void {
    const { event, node, file } = record;
    const { timeMs, resource } = event;
    if (
      !this.#writer.hasTime(timeMs) ||
      !this.#writer.hasNode(node, event.node, resource?.service, resource?.host)
    )
      return;
    const { raw, rest = [] } = event.own ?? event;
    const lines = rest.length === 0 ? raw : [raw, ...rest].join('\n');
    const clean = cleanText(lines);
    const hasSecret = maskSecrets(clean) !== clean;
    // The parts of such a record are verbatim parts of lines without a secret, so they need no masking of their own.
    const isPlain = !hasSecret && clean === lines && lines.length < MAX_PLAIN_CHARS && !lines.includes('\\');
    const safe = (text: string): string => {
      if (isPlain && lines.includes(text)) return text;
      if (!hasSecret) return this.#masker.text(text);
      return isMaskedByContext(text, lines) ? REDACTED : this.#masker.text(maskRewritten(text, lines));
    };
    const isContinued = rest.length > 0 && !isJsonRecord(event);
    const message = safe(isContinued ? [event.message, ...rest].join('\n') : event.message);
    const traceId = findTraceIds(event)?.traceId;
    const isVerbatim = isPlain && event.envelope === undefined && record.header === undefined;
    const attributes = attributesOf(record);
    for (const key in attributes) this.#masker.measures.add(key, attributes[key]);
    this.#writer.add('logs', timeMs, [
      this.#masker.text(resource?.service ?? node),
      this.#masker.text(node),
      event.level,
      event.component && safe(event.component),
      message,
      this.#templateId(isContinued ? (message.split('\n', 1)[0] ?? '') : message),
      traceId && safe(traceId),
      this.#masker.text(file),
      event.line,
      JSON.stringify(isVerbatim ? attributes : this.#mask(attributes, hasSecret ? record : undefined)),
    ]);
  }

  /** The text of each id in the column `template`. Call it after the last record. */
  templates(): [number, string][] {
    const texts = new Map(this.#miner.templates().map(({ id, text }) => [id, text]));
    return [...new Set(this.#idByShape.values())].map((id) => [id, texts.get(this.#miner.resolve(id)) ?? '']);
  }

  #templateId(message: string): number {
    const shape = shapeOf(message);
    let id = this.#idByShape.get(shape);
    if (id === undefined) {
      id = this.#miner.add(message).id;
      this.#idByShape.set(shape, id);
    } else this.#miner.count({ id });
    return id;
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
