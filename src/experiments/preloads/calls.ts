/** Words the operations on files, databases and programs, and says what they read and write. */

import { hash, randomUUID } from 'node:crypto';
import { basename, dirname, isAbsolute } from 'node:path';
import { maskArguments } from '#common/safety/mask-secrets';
import { REDACTED } from '#common/safety/secrets/redaction';
import { programName, UNNAMED } from '#formats/files/program-name';
import type { EventFacts } from '../events/event.ts';
import { withoutDigits } from '../events/meaning.ts';
import { sqlDecoder } from '../events/sql-meaning.ts';
import { MAX_MESSAGE_BYTES } from '../taps/protocols/dissector.ts';
import { isSecretParameter, veiled } from '../taps/protocols/secrets.ts';
import { statementReader } from '../taps/protocols/sql.ts';
import { joinWords, wordsOf } from '../taps/protocols/words.ts';
import type { PathNames } from './paths.ts';
import type { ReportOf } from './protocol.ts';

export type CallFacts = Pick<EventFacts, 'to' | 'words' | 'operation' | 'decode'>;

const clean = (text: string): string => wordsOf(Buffer.from(text.slice(0, MAX_MESSAGE_BYTES)));

/** As `wire.log` has the names of senders and receivers. */
export function asName(text: string): string {
  return text.slice(0, 64).replace(/[^\w.-]/g, '_');
}

/** `writeFile claims/lint` */
export function ofFile({ operation, paths, writes }: ReportOf<'file'>, names: PathNames): CallFacts {
  const keys = paths.map((path) => clean(names.nameOf(path)));
  const words = joinWords([operation, ...keys]);
  const kind = withoutDigits(`${operation} ${writes} ${dirname(keys.at(-1) ?? '')}`);
  const access = writes ? 'write' : 'read';
  return { to: 'files', words, operation, decode: (head) => ({ access, keys, head, kind }) };
}

/** `run git commit -m done`. What a program does is unknown, so all runs of one program are taken to conflict. */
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
  const args = maskArguments(
    others.slice(skipped).map((word) => (isAbsolute(word) ? names.nameOf(word) : word)),
  );
  const name = programName(argv);
  const to = asName(name === UNNAMED ? basename(file) : name);
  return {
    to,
    words: clean(joinWords(['run', basename(file), ...args])),
    operation: 'run',
    decode(text) {
      const head = text.split(' ', 3).join(' ');
      return { access: 'write', keys: [`program ${to}`], head, kind: withoutDigits(head) };
    },
  };
}

/** How SQLCipher and its relatives take a passphrase. */
const ENCRYPTION_KEY = /^ ?(?:PRAGMA (?:\w{1,64}\.)?(?:hex|text)?(?:re)?key\b|ATTACH(?=.{0,1000} KEY\b))/i;

/** Returns a function that follows the statements of one connection to SQLite. */
export function sqliteReader(names: PathNames): (report: ReportOf<'sql'>) => CallFacts {
  const [read, decoderOf] = [statementReader('sqlite'), sqlDecoder()];
  return ({ database, statement, parameters = [] }) => {
    const {
      words,
      code,
      operation = 'statement',
      isSecret,
    } = read(Buffer.from(statement.slice(0, MAX_MESSAGE_BYTES)));
    const values = veiled(isSecret || parameters.some(isSecretParameter), clean(joinWords(parameters)));
    const to = asName(database === '' ? 'memory' : basename(names.nameOf(database)));
    const keyed = ENCRYPTION_KEY.exec(code);
    const shown = keyed ? `${keyed[0]} ${REDACTED}` : joinWords([words, values]);
    return { to, words: shown, operation, decode: decoderOf(operation, code) };
  };
}

const SALT = randomUUID();

/** A checksum would give a short content away. What takes its place only tells whether two reads got the same. */
export function withoutChecksum(outcome: string): string {
  return outcome.replace(/(?<= bytes )[\da-f]{6}$/, (checksum) =>
    hash('sha256', SALT + checksum).slice(0, 6),
  );
}
