/**
 * Writes BSON values as text, much as MongoDB's shell does. Fields that are named like secrets are masked, and their
 * values are learned, so that they are masked elsewhere in the run too.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { isSecretParameter, learnRow, namesSecret } from '../secrets.ts';
import { sizeWords } from '../words.ts';
import { bson, type Document, isDocument } from './documents.ts';

const MAX_DEPTH = 32;
const UUID_BYTES = 16;

/** Whether a field's name or a string anywhere in a value names a secret, as in `{name: "api_key"}`. */
export function holdsSecretName(value: unknown, depth: number = 0): boolean {
  if (typeof value === 'string') return namesSecret(value);
  if (depth > MAX_DEPTH) return false;
  if (Array.isArray(value)) return value.some((item) => holdsSecretName(item, depth + 1));
  return (
    isDocument(value) &&
    Object.keys(value).some((name) => namesSecret(name) || holdsSecretName(value[name], depth + 1))
  );
}

/** @param isSecret masks all values, and leaves the names of the fields */
export function valueWords(value: unknown, isSecret: boolean = false, depth: number = 0): string {
  if (depth > MAX_DEPTH) return '…';
  if (Array.isArray(value))
    return `[${value.map((item) => valueWords(item, isSecret, depth + 1)).join(', ')}]`;
  if (!isDocument(value)) return isSecret ? REDACTED : scalarWords(value);
  // A setting has its name in one field, and its value in another.
  const naming = namesOf(value).find(
    (name) => typeof value[name] === 'string' && isSecretParameter(value[name]),
  );
  const texts = Object.entries(value).filter(([, member]) => typeof member === 'string');
  if (naming !== undefined || texts.some(([name]) => namesSecret(name)))
    learnRow(
      texts.map(([name]) => name),
      texts.map(([, text]) => String(text)),
    );
  const fields = namesOf(value).map((name) => {
    const isHidden = isSecret || (naming !== undefined && name !== naming);
    const words = namesSecret(name) ? REDACTED : valueWords(value[name], isHidden, depth + 1);
    return `${nameWords(name)}: ${words}`;
  });
  return `{${fields.join(', ')}}`;
}

/** A name is quoted if it would not read as one word. */
export function nameWords(name: string): string {
  return /^[\p{L}\p{N}_$.-]+$/u.test(name) ? name : JSON.stringify(name);
}

/** A generated id goes last, since it is long and tells least. */
function namesOf(document: Document): string[] {
  const names = Object.keys(document);
  if (names[0] !== '_id' || !(document._id instanceof bson().ObjectId)) return names;
  return [...names.slice(1), '_id'];
}

function scalarWords(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Date)
    return Number.isNaN(value.getTime()) ? 'Date(out of range)' : value.toISOString();
  const { Binary, BSONRegExp, Code, DBRef, Decimal128, ObjectId, Timestamp } = bson();
  if (value instanceof ObjectId) return `ObjectId(${value.toHexString()})`;
  if (value instanceof Decimal128) return value.toString();
  if (value instanceof Timestamp) return `Timestamp(${value.t}, ${value.i})`;
  if (value instanceof BSONRegExp) return `/${JSON.stringify(value.pattern).slice(1, -1)}/${value.options}`;
  if (value instanceof Code) return `Code(${JSON.stringify(value.code)})`;
  if (value instanceof DBRef) return `DBRef(${nameWords(value.collection)})`;
  if (!(value instanceof Binary)) return '_bsontype' in value ? String(value._bsontype) : 'unknown';
  const isUuid = value.sub_type === Binary.SUBTYPE_UUID && value.length() === UUID_BYTES;
  return isUuid ? `UUID(${value.toUUID().toHexString()})` : `Binary(${sizeWords(value.length())})`;
}

export function without(document: Document, names: ReadonlySet<string>): Document {
  return Object.fromEntries(Object.entries(document).filter(([name]) => !names.has(name)));
}

/** Like `valueWords`, but empty for an empty document. */
export function fieldWords(document: Document, isSecret: boolean = false): string {
  return Object.keys(document).length > 0 ? valueWords(document, isSecret) : '';
}
