/**
 * Describes the calls that a preload reports: file operations, SQLite statements and child programs. Each call gets its
 * words (the text in `wire.log`) and its keys (the files or tables that it reads or writes). A preload is the module
 * that dsdebug loads into each Node.js and Python process to report and delay its operations.
 */

import { hash, randomUUID } from 'node:crypto';
import { closeSync, constants, openSync } from 'node:fs';
import { basename, dirname, isAbsolute, parse } from 'node:path';
import { maskArguments } from '#common/safety/mask-secrets';
import { REDACTED } from '#common/safety/secrets/redaction';
import { programName, UNNAMED } from '#formats/files/program-name';
import type { EventFacts } from '../events/event.ts';
import { KINDS } from '../events/kinds.ts';
import { type Decode, withoutDigits } from '../events/meaning.ts';
import { runSecrets } from '../events/run-secrets.ts';
import { sqlDecoder } from '../events/sql-meaning.ts';
import { orUndefined } from '../machine/or-undefined.ts';
import { MAX_MESSAGE_BYTES } from '../protocols/dissector.ts';
import { concealed } from '../protocols/secrets.ts';
import { bindValues, statementReader } from '../protocols/sql.ts';
import { joinWords, wordsOf } from '../protocols/words.ts';
import { type PathNames, realPathOf } from './paths.ts';
import { truncates, writes } from './policy.ts';
import type { ReportOf } from './protocol.ts';

export type CallFacts = Pick<EventFacts, 'kind' | 'to' | 'words' | 'operation' | 'decode' | 'doFirstHalf'>;

const clean = (text: string): string => wordsOf(Buffer.from(text.slice(0, MAX_MESSAGE_BYTES)));

/** Turns a text into a sender or receiver name for `wire.log`: `my app.db` becomes `my_app.db`. */
export function asName(text: string): string {
  return text.slice(0, 64).replace(/[^\w.-]/g, '_');
}

/** The operations that act on a symbolic link itself, and not on the link's target. */
const OF_LINKS = new Set(['lstat', 'readlink', 'remove', 'rename', 'replace', 'rm', 'symlink', 'unlink']);

/** Describes a file operation, such as `writeFile claims/lint`. */
export function ofFile(report: ReportOf<'file'>, names: PathNames): CallFacts {
  const { operation, paths, flags, mode } = report;
  const access = writes(report) ? 'write' : 'read';
  const keys = paths.map((path) => clean(names.nameOf(path)));
  for (const key of keys) for (const folder of dirname(key).split('/')) runSecrets().spare(folder);
  const words = joinWords([operation, ...keys]);
  const form = withoutDigits(`${operation} ${access} ${dirname(keys.at(-1) ?? '')}`);
  const places = paths.flatMap((path) => names.placesOf(path, OF_LINKS.has(operation)));
  const decode: Decode = (head) => ({ access, keys, places, head, form });
  const [path] = paths;
  const empty = (): unknown => orUndefined(() => closeSync(openSync(path ?? '', flags ?? 'w', mode)));
  const isTorn = operation === 'writeFile' && path !== undefined && canBeEmptied(report);
  return { kind: KINDS.file, to: 'files', words, operation, decode, doFirstHalf: isTorn ? empty : undefined };
}

/** Whether the file may be emptied ahead of a held `writeFile`. An exclusive create (`wx`) would then fail. */
function canBeEmptied({ flags = 'r' }: ReportOf<'file'>): boolean {
  return (
    truncates({ flags }) && !(typeof flags === 'number' ? flags & constants.O_EXCL : flags.includes('x'))
  );
}

/**
 * Describes a child program, such as `run git commit -m done`. A program's effects are unknown, so all runs of one
 * program are taken to conflict.
 */
export function ofProgram({ argv }: ReportOf<'run'>, names: PathNames): CallFacts {
  const [file = '', ...others] = argv;
  // A fork under `node --test` repeats dozens of the runtime's options.
  const skipped =
    basename(file) === 'node'
      ? Math.max(
          0,
          others.findIndex((word) => !word.startsWith('--')),
        )
      : 0;
  const given = others.slice(skipped).map((word) => (isAbsolute(word) ? names.nameOf(word) : word));
  runSecrets().spare(basename(file));
  runSecrets().learnFrom(JSON.stringify(given).slice(0, MAX_MESSAGE_BYTES));
  const args = maskArguments(given);
  const name = programName(argv);
  const to = asName(name === UNNAMED ? basename(file) : name);
  return {
    kind: KINDS.program,
    to,
    words: clean(joinWords(['run', basename(file), ...args])),
    operation: 'run',
    decode(text) {
      const head = text.split(' ', 3).join(' ');
      return { access: 'write', keys: [`program ${to}`], head, form: withoutDigits(head) };
    },
  };
}

/** The statements with which SQLCipher and its relatives take a passphrase. */
const ENCRYPTION_KEY = /^ ?(?:PRAGMA (?:\w{1,64}\.)?(?:hex|text)?(?:re)?key\b|ATTACH(?=.{0,1000} KEY\b))/i;
/** The prefix of the name of an in-memory database that several connections share. */
const SHARED_MEMORY = ':memory:';
const LAST_STRING = /['"]([^'"]{1,1000})['"][ ;)]{0,9}$/;

/** Returns a function that follows the statements of one connection to SQLite. */
export function sqliteReader(names: PathNames): (report: ReportOf<'sql'>) => CallFacts {
  const [read, decoderOf] = [statementReader('sqlite'), sqlDecoder()];
  let place: string | undefined;
  let hasAttached = false;
  return ({ database, statement, parameters = [] }) => {
    const parsed = read(Buffer.from(statement.slice(0, MAX_MESSAGE_BYTES)));
    const { words, code, operation = 'statement' } = parsed;
    const values = concealed(bindValues(parsed, parameters), clean(joinWords(parameters)));
    const isInMemory = database === '' || database.startsWith(SHARED_MEMORY);
    const to = asName(isInMemory ? 'memory' : basename(names.nameOf(database)));
    const keyed = ENCRYPTION_KEY.exec(code);
    if (keyed) runSecrets().learn(LAST_STRING.exec(statement)?.[1] ?? parameters.at(-1) ?? '', 'named');
    runSecrets().spare(parse(to).name);
    const shown = keyed ? `${keyed[0]} ${REDACTED}` : joinWords([words, values]);
    place ??= isInMemory ? database || randomUUID() : realPathOf(database);
    // After `ATTACH`, any table may be in another file.
    hasAttached ||= /\bATTACH\b/i.test(code);
    const known = hasAttached ? undefined : place;
    return {
      kind: KINDS.statement,
      to,
      words: shown,
      operation,
      decode: decoderOf(operation, code, () => known),
    };
  };
}

const SALT = randomUUID();

/**
 * Replaces the checksum of a read with a salted hash. A plain checksum would reveal a short content, while the hash
 * shows only whether two reads got the same bytes.
 */
export function withoutChecksum(outcome: string): string {
  return outcome.replace(/(?<= bytes )[\da-f]{6}$/, (checksum) =>
    hash('sha256', SALT + checksum).slice(0, 6),
  );
}
