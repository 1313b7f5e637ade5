import { Parser } from 'tar/parse';
import type { Located } from '../content.ts';
import { isTar } from '../inspect-file.ts';
import { readBytes } from '../read-bytes.ts';
import type { MemberWriter, UnpackLimits } from './members.ts';

interface Consumer {
  write(chunk: Buffer): void;
  /** Returns what is wrong with the data, if anything. */
  end(): string | undefined;
}

const TAR_HEADER_BYTES = 512;
const REGULAR_FILES: ReadonlySet<string> = new Set(['File', 'OldFile', 'ContiguousFile']);

/** Unpacks what is read from front to back: a tar archive, compressed or not, or a single compressed file. */
export async function unpackStream(file: Located, writer: MemberWriter, limits: UnpackLimits): Promise<void> {
  let head: Buffer = Buffer.alloc(0);
  let consumer: Consumer | undefined;
  const start = (): Consumer => {
    const chosen = isTar(head) ? tarConsumer(writer, limits) : fileConsumer(writer);
    chosen.write(head);
    return chosen;
  };
  const problem = await readBytes(file, (chunk) => {
    limits.countBytes(chunk.length);
    if (consumer !== undefined) consumer.write(chunk);
    else {
      head = Buffer.concat([head, chunk]);
      if (head.length >= TAR_HEADER_BYTES) consumer = start();
    }
    return true;
  });
  const inner = (consumer ?? start()).end();
  const first = problem ?? inner;
  if (first !== undefined) writer.report(first);
}

function fileConsumer(writer: MemberWriter): Consumer {
  writer.begin();
  return { write: (chunk) => writer.write(chunk), end: () => undefined };
}

/** The parser works synchronously while its entries are flowing, so errors of the writer come out of `write`. */
function tarConsumer(writer: MemberWriter, limits: UnpackLimits): Consumer {
  let damage: string | undefined;
  let ended = false;
  const parser = new Parser({
    onwarn(_code, message) {
      damage ??= message;
    },
    onReadEntry(entry) {
      limits.countMembers(1);
      if (!REGULAR_FILES.has(entry.type)) return void entry.resume();
      limits.expect(entry.size);
      writer.begin(entry.path, entry.mtime?.getTime());
      entry.on('data', (chunk) => writer.write(chunk));
    },
  });
  parser.on('ignoredEntry', (entry: { path: string; type: string }) => {
    limits.countMembers(1);
    if (entry.type === 'SparseFile')
      writer.report('not read, it is a sparse tar entry: unpack it first', entry.path);
  });
  parser.on('eof', () => {
    ended = true;
  });
  return {
    // The parser keeps parts of a chunk, and would keep all that follows the end of the archive.
    write: (chunk) => void (ended || parser.write(Buffer.from(chunk))),
    end() {
      parser.end();
      const why = damage ?? (ended ? undefined : 'unexpected end of file');
      return why && `is truncated or corrupt (tar: ${why}); the part that could be unpacked was read`;
    },
  };
}
