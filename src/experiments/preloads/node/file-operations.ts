/**
 * A table of the `node:fs` functions that the preload reports: which arguments are paths or data, and how a result is
 * summarized. The preload is the script that dsdebug loads into a program to report and delay its operations.
 */

import { digest } from './outcomes.ts';
import { field } from './wrap.ts';

export interface Operation {
  /** The positions of the arguments that are paths, descriptors or handles. */
  readonly paths: readonly number[];
  /** Whether the second argument is the data to write. */
  readonly hasData?: boolean;
  /** For a function that can create a file, the position of the argument that has the mode. */
  readonly modeAt?: number;
  /**
   * Whether a started call still changes the disk if the process exits. A call that takes several turns of the event
   * loop is cut short.
   */
  readonly outlastsExit?: boolean;
  outcome?(result: unknown, args: readonly unknown[]): string;
}

const READ: Operation = { paths: [0] };
const WRITE: Operation = { paths: [0], outlastsExit: true };
const TRANSFER: Operation = { ...WRITE, paths: [0, 1] };
const CONTENT: Operation = { ...READ, outcome: (content) => digest(content as string) };

const all = (names: string, operation: Operation): Record<string, Operation> =>
  Object.fromEntries(names.split(' ').map((name) => [name, operation]));

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  ...all('access stat lstat fstat realpath opendir readv', READ),
  ...all('readFile readlink', CONTENT),
  ...all('writeFile appendFile', { ...WRITE, hasData: true, modeAt: 2 }),
  ...all('write writev', { ...WRITE, hasData: true }),
  ...all('truncate rm', { ...WRITE, outlastsExit: false }),
  ...all('ftruncate rmdir unlink utimes lutimes futimes chmod lchmod fchmod chown lchown fchown', WRITE),
  ...all('rename link copyFile', TRANSFER),
  cp: { ...TRANSFER, outlastsExit: false },
  mkdir: { ...WRITE, modeAt: 1 },
  // The target of a symbolic link is its content.
  symlink: { ...WRITE, paths: [1] },
  exists: { ...READ, outcome: String },
  read: { ...READ, outcome: digestOfRead },
  readdir: {
    ...READ,
    outcome: (entries) =>
      digest((entries as unknown[]).map((entry) => field(entry, 'name') ?? entry).join('\n')),
  },
  open: { ...WRITE, modeAt: 2 },
};

/** The methods of a `FileHandle`, under the names of the functions that do the same to a descriptor. */
export const HANDLE_METHODS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    'read readv readFile write writev writeFile appendFile'.split(' ').map((name) => [name, name]),
  ),
  ...Object.fromEntries('stat truncate utimes chmod chown'.split(' ').map((name) => [name, `f${name}`])),
};

function digestOfRead(result: unknown, [, second, third]: readonly unknown[]): string {
  const size = Number(field(result, 'bytesRead') ?? result);
  const options = ArrayBuffer.isView(second) ? third : second;
  const view = ArrayBuffer.isView(second) ? second : (field(result, 'buffer') ?? field(options, 'buffer'));
  if (!ArrayBuffer.isView(view)) return 'ok';
  const offset = typeof options === 'number' ? options : Number(field(options, 'offset') ?? 0);
  return digest(new Uint8Array(view.buffer, view.byteOffset + offset, size));
}
