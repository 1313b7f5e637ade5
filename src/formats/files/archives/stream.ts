/**
 * Unpacks tar archives and single compressed files, which can only be read from front to back. The first decompressed
 * bytes decide which of the two a file is.
 */
import { type EntryData, type ParseEvent, Parser } from 'tar/core';
import { errorMessage } from '#common/errors';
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

function tarConsumer(writer: MemberWriter, limits: UnpackLimits): Consumer {
  let damage: string | undefined;
  let hasEnded = false;
  let isInFile = false;
  const parser = new Parser({
    onwarn(_code, message) {
      damage ??= message;
    },
  });
  /** The parser throws where it cannot tell the size or name of an entry, and reads no further. */
  const next = (): ParseEvent | undefined => {
    try {
      return parser.next();
    } catch (error) {
      damage ??= errorMessage(error);
      return { type: 'end' };
    }
  };
  const begin = ({ type, path, size, mtime }: EntryData): void => {
    limits.countMembers(1);
    if (type === 'SparseFile') writer.report('not read, it is a sparse tar entry: unpack it first', path);
    isInFile = REGULAR_FILES.has(type);
    if (!isInFile) return;
    limits.expect(size);
    writer.begin(path, mtime?.getTime());
  };
  return {
    write(chunk) {
      if (hasEnded) return;
      // The parser may keep the start of a header, and the chunk is valid only during this call.
      parser.push(Buffer.from(chunk));
      for (let event = next(); event !== undefined && !hasEnded; event = next()) {
        if (event.type === 'entry') begin(event.entry);
        else if (event.type === 'end') hasEnded = true;
        else if (event.type === 'body' && isInFile)
          writer.write(Buffer.from(event.data.buffer, event.data.byteOffset, event.data.length));
      }
    },
    end() {
      const why = damage ?? (hasEnded ? undefined : 'unexpected end of file');
      return why && `is truncated or corrupt (tar: ${why}); the part that could be unpacked was read`;
    },
  };
}
