/**
 * Turns a MongoDB reply into a line of text ("words"), without routine fields and with secrets masked. An error's
 * outcome is `failed`, or `rejected` if the client canceled the operation.
 */

import { elementsOf } from '#common/json';
import { REDACTED } from '#common/safety/secrets/redaction';
import type { Message } from '../dissector.ts';
import { concealed, errorWords } from '../secrets.ts';
import { joinWords, setOf, wordsOf } from '../words.ts';
import type { Command } from './commands.ts';
import { type Document, documentOf } from './documents.ts';
import { cursors } from './sessions.ts';
import { fieldWords, valueWords, without } from './values.ts';

export interface Reply extends Pick<Message, 'words' | 'outcome'> {
  /** Whether the reply has a batch with a document in it. */
  readonly hasDocuments?: boolean;
}

const NOISE = setOf(
  'ok $clusterTime operationTime opTime electionId $configTime $topologyTime $gleStats lastCommittedOpTime',
  'recoveryToken $replData $oplogQueryData cursor',
);
const ROLE = ['isWritablePrimary', 'ismaster', 'secondary', 'setName', 'primary'];
const CHANGE_NOISE = new Set(['_id', 'clusterTime', 'wallTime', 'lsid', 'txnNumber', 'collectionUUID']);
/** QueryPlanKilled, CursorKilled, ClientDisconnect and Interrupted: a client has canceled the operation. */
const CANCELED: ReadonlySet<unknown> = new Set([175, 237, 279, 11_601]);
const NAMESPACE_NOT_FOUND = 26;
const COMMAND_NOT_FOUND = 59;

/** @param isWhole false if only the start of the reply was read */
export function readReply(body: Document, command: Command | undefined, isWhole: boolean): Reply {
  // What a forgotten command asked for may be a secret.
  const isSecret = command ? command.isSecret === true : true;
  const { firstBatch, nextBatch, id } = documentOf(body.cursor);
  const batch = firstBatch ?? nextBatch;
  const errors = errorsOf(body, command?.name === 'bulkWrite' ? elementsOf(batch) : []);
  if (errors.length > 0) {
    const words = errors.map((error) => errorText(error, isSecret)).join(', ');
    const isRejected = errors.every(({ code }) => CANCELED.has(code));
    const written = typeof body.n === 'number' ? `{n: ${body.n}}` : '';
    const outcome = isRejected ? 'rejected' : 'failed';
    return { words: joinWords([words, written]), outcome: isProbe(body, command) ? undefined : outcome };
  }
  if (command?.type === 'login') return { words: `ok ${REDACTED}` };
  if (command?.type === 'hello') {
    const role = Object.fromEntries(ROLE.filter((name) => name in body).map((name) => [name, body[name]]));
    return { words: joinWords(['ok', fieldWords(role)]) };
  }
  const fields = resultWords(without(body, NOISE), isSecret);
  if (!Array.isArray(batch)) return { words: fields || 'ok' };
  if (id && command?.cursor) cursors.set(valueWords(id), command.cursor);
  const documents = command?.cursor?.isWaiting ? batch.map(withoutChangeNoise) : batch;
  const values = concealed(isSecret, documents.map((document) => valueWords(document)).join(', '));
  const count = isWhole ? `(${batch.length} ${batch.length === 1 ? 'document' : 'documents'})` : '';
  return { words: joinWords([fields, values, count]) || 'ok', hasDocuments: batch.length > 0 };
}

/**
 * Whether drivers expect an error: for a command that only some servers have, or for dropping a collection that is
 * not there.
 */
function isProbe({ code }: Document, command: Command | undefined): boolean {
  if (code === NAMESPACE_NOT_FOUND) return command?.name === 'drop';
  return code === COMMAND_NOT_FOUND && (command?.type === 'hello' || command?.name === 'atlasVersion');
}

/** @param results those of the single writes of a `bulkWrite` */
function errorsOf(body: Document, results: readonly unknown[]): Document[] {
  const hasFailed = (result: Document): boolean => result.ok === 0 || result.ok === false || '$err' in result;
  if (hasFailed(body)) return [body];
  const concern = body.writeConcernError ? [body.writeConcernError] : [];
  return [
    ...results.map(documentOf).filter(hasFailed),
    ...[...elementsOf(body.writeErrors), ...concern].map(documentOf),
  ];
}

function errorText({ code, codeName, errmsg, $err }: Document, isSecret: boolean): string {
  const text = (value: unknown): string => (typeof value === 'string' ? wordsOf(Buffer.from(value)) : '');
  const number = typeof code === 'number' ? String(code) : '';
  return joinWords(['ERROR', number, text(codeName), errorWords(isSecret, text(errmsg ?? $err))]);
}

/**
 * Shows a result, with the document of `findAndModify` first. If the command names a secret, only the counts are
 * shown.
 */
function resultWords(fields: Document, isSecret: boolean): string {
  const ordered = 'value' in fields ? { value: fields.value, ...fields } : fields;
  if (!isSecret) return fieldWords(ordered);
  const isCount = ([name, value]: [string, unknown]): boolean =>
    /^n(?:[A-Z]|$)/.test(name) && typeof value === 'number';
  const entries = Object.entries(ordered);
  return joinWords([
    fieldWords(Object.fromEntries(entries.filter(isCount))),
    entries.every(isCount) ? '' : REDACTED,
  ]);
}

function withoutChangeNoise(value: unknown): unknown {
  const event = documentOf(value);
  return 'operationType' in event && 'clusterTime' in event ? without(event, CHANGE_NOISE) : value;
}
