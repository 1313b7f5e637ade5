/**
 * Turns a MongoDB command into a line of text ("words") with secrets masked, and derives whether it reads or writes,
 * and which collections (its keys). A chore is a command that touches no data, such as `ping`.
 */

import { distinct } from '#common/collections';
import { elementsOf } from '#common/json';
import { REDACTED } from '#common/safety/secrets/redaction';
import { placeIn } from '../../events/keys.ts';
import { type Decode, type Meaning, meaningOfChore } from '../../events/meaning.ts';
import { runSecrets } from '../../events/run-secrets.ts';
import { namesSecret } from '../secrets.ts';
import { joinWords, setOf } from '../words.ts';
import { type Document, documentOf } from './documents.ts';
import { type Cursor, changesOf, cursors, type Namespace, noteChanges, noteOpening } from './sessions.ts';
import { fieldWords, holdsSecretName, nameWords, valueWords, without } from './values.ts';

export interface Command {
  readonly name: string;
  readonly type: 'hello' | 'login' | 'other';
  readonly words: string;
  readonly collection?: string | undefined;
  readonly database?: string | undefined;
  readonly isSecret?: boolean;
  /** Whether the server answers only when something happens, or when a time is over. */
  readonly isWaiting?: boolean;
  /** The properties of the cursor that the command's reply may open. */
  readonly cursor?: Cursor;
  readonly decode: Decode;
}

const HELLOS = setOf('hello isMaster ismaster');
const LOGINS = setOf('saslStart saslContinue authenticate getnonce copydb copydbSaslStart copydbgetnonce');
const CHORES = setOf(
  'ping buildInfo buildinfo endSessions startSession refreshSessions killCursors logout connectionStatus whatsmyuri',
  'getParameter getLog getCmdLineOpts hostInfo serverStatus currentOp atlasVersion replSetHeartbeat replSetGetStatus',
  'replSetUpdatePosition',
);
const READS = setOf(
  'find getMore aggregate count distinct explain listCollections listIndexes listDatabases collStats dbStats usersInfo',
);
const ENDS = setOf('commitTransaction abortTransaction');
/** What drivers add to every command, and what only says how results are packed. */
const NOISE = setOf(
  'lsid $clusterTime $db $readPreference $audit $client $configTime $topologyTime txnNumber autocommit recoveryToken',
  'apiVersion apiStrict apiDeprecationErrors cursor batchSize singleBatch',
);
const MAX_NAME_CHARS = 255;

export function readCommand(body: Document): Command {
  const [[first, target] = ['', undefined], ...rest] = Object.entries(body);
  const name = nameWords(first.slice(0, MAX_NAME_CHARS));
  if (LOGINS.has(name))
    return { name, type: 'login', words: `${name} ${REDACTED}`, isSecret: true, decode: meaningOfChore };
  if (HELLOS.has(name)) {
    const words = joinWords([
      name,
      'speculativeAuthenticate' in body ? `speculativeAuthenticate ${REDACTED}` : '',
    ]);
    return { name, type: 'hello', words, isWaiting: 'maxAwaitTimeMS' in body, decode: meaningOfChore };
  }
  const session = 'lsid' in body ? valueWords(documentOf(body.lsid).id).slice(0, MAX_NAME_CHARS) : undefined;
  if (name === 'getMore') return readGetMore(body, session);
  const fields = withoutDefaults(without(Object.fromEntries(rest), NOISE));
  const collection = collectionOf(target);
  const { read, written } = collectionsOf(name, collection, body);
  // Some commands, such as `explain`, have their arguments in their first field.
  const argument = typeof target === 'object' && !CHORES.has(name) ? target : undefined;
  const isSecret = namesSecret(collection) || holdsSecretName([fields, argument]);
  const head = joinWords([name, collection]);
  const words = joinWords([
    head,
    argument ? valueWords(argument, isSecret) : '',
    fieldWords(fields, isSecret),
  ]);
  const isWaiting = body.awaitData === true || '$changeStream' in documentOf(elementsOf(body.pipeline)[0]);
  const cursor = { isSecret, isWaiting };
  if (name === 'find' || name === 'aggregate') noteOpening(`${session} ${collection}`, cursor);
  const transaction = body.autocommit === false && `${session} ${valueWords(body.txnNumber).slice(0, 20)}`;
  if (transaction && written.length > 0) noteChanges(transaction, written);
  const touched = transaction && ENDS.has(name) ? changesOf(transaction) : [...written, ...read];
  const access = CHORES.has(name) ? 'none' : READS.has(name) && written.length === 0 ? 'read' : 'write';
  const [database, decode] = [collectionOf(body.$db), decoderOf(access, head, touched)];
  runSecrets().spare(database ?? '');
  return { name, type: 'other', words, collection, database, isSecret, cursor, decode };
}

/** @param head the start of the words */
export function decoderOf(access: Meaning['access'], head: string, touched: readonly Namespace[]): Decode {
  const all = access === 'none' ? [] : touched;
  return (text) => ({
    access,
    keys: distinct(all.map(({ collection }) => collection)),
    places: all.every(({ database }) => database)
      ? all.map(({ database = '', collection }) => placeIn(database, collection))
      : undefined,
    head: text.startsWith(head) ? head : (text.split(' ', 1)[0] ?? ''),
    form: head,
  });
}

function readGetMore(body: Document, session: string | undefined): Command {
  const collection = collectionOf(body.collection);
  // A cursor that is forgotten may have named a secret.
  const unknown = { isSecret: true, isWaiting: 'maxTimeMS' in body };
  const cursor = cursors.get(valueWords(body.getMore)) ?? cursors.get(`${session} ${collection}`) ?? unknown;
  const words = joinWords(['getMore', collection]);
  // The reads of a waiting cursor are attributed to the batches that the server sends, and not to `getMore`.
  const database = collectionOf(body.$db);
  const decode = decoderOf(
    cursor.isWaiting ? 'none' : 'read',
    words,
    collection ? [{ database, collection }] : [],
  );
  return { name: 'getMore', type: 'other', words, collection, database, ...cursor, cursor, decode };
}

function withoutDefaults({ ordered, readConcern, ...fields }: Document): Document {
  const { level } = documentOf(readConcern);
  return {
    ...fields,
    ...(ordered === false && { ordered }),
    ...(level !== undefined && { readConcern: { level } }),
  };
}

function collectionOf(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? nameWords(value.slice(0, MAX_NAME_CHARS)) : undefined;
}

/**
 * The collections that a command reads and writes. A pipeline may join and fill other collections, and `bulkWrite`
 * lists its own.
 */
function collectionsOf(
  name: string,
  collection: string | undefined,
  body: Document,
): Record<'read' | 'written', Namespace[]> {
  const stages = elementsOf(body.pipeline).map(documentOf);
  const named = (values: readonly unknown[]): Namespace[] =>
    values.flatMap((value) => {
      const { db = body.$db, coll = value } = documentOf(value);
      const collection = collectionOf(coll);
      return collection === undefined ? [] : { database: collectionOf(db), collection };
    });
  const joined = stages.map(
    (stage) => documentOf(stage.$lookup ?? stage.$graphLookup).from ?? stage.$unionWith,
  );
  const filled = stages.map((stage) => stage.$out ?? documentOf(stage.$merge).into ?? stage.$merge);
  const listed = elementsOf(body.nsInfo).map((info) => {
    const { ns } = documentOf(info);
    return typeof ns === 'string'
      ? { db: ns.split('.', 1)[0], coll: ns.slice(ns.indexOf('.') + 1) }
      : undefined;
  });
  const [read, written] = [named(joined), named([...filled, ...listed])];
  if (collection)
    (READS.has(name) ? read : written).unshift({ database: collectionOf(body.$db), collection });
  return { read, written };
}
