/**
 * Unpacks zip archives with yauzl, within the limits on size and time, and verifies the checksum of each member (a file
 * in the archive).
 */
import { Readable } from 'node:stream';
import { crc32 } from 'node:zlib';
import yauzl, { type Entry, type ZipFile } from 'yauzl';
import { sumBy } from '#common/counting';
import { errorReason } from '#common/errors';
import { type Located, type OpenContent, openContent, readPart } from '../content.ts';
import { SpoolError } from '../spool.ts';
import { type MemberWriter, OutOfTime, type UnpackLimits } from './members.ts';

const CHUNK_BYTES = 256 * 1024;
const FILE_TYPE_BITS = 0o170000;
const SYMBOLIC_LINK = 0o120000;

/** Unpacks the regular files of a zip archive. A damaged member is reported and the others are read. */
export async function unpackZip(file: Located, writer: MemberWriter, limits: UnpackLimits): Promise<void> {
  using content = openContent(file);
  const { zip, entries } = await listEntries(content, writer, limits);
  limits.expect(sumBy(entries, (entry) => entry.uncompressedSize));
  for (const entry of entries) if (zip !== undefined) await unpackEntry(zip, entry, writer, limits);
}

async function listEntries(
  content: OpenContent,
  writer: MemberWriter,
  limits: UnpackLimits,
): Promise<{ zip: ZipFile | undefined; entries: Entry[] }> {
  const entries: Entry[] = [];
  let zip: ZipFile | undefined;
  try {
    // With decoded names, yauzl gives up on the whole archive at one name such as `/var/log/syslog`.
    const options = { decodeStrings: false, autoClose: false };
    zip = await yauzl.fromRandomAccessReaderPromise(new ContentReader(content), content.size, options);
    limits.countMembers(zip.entryCount);
    for await (const entry of zip.eachEntry()) {
      const isLink = ((entry.externalFileAttributes >>> 16) & FILE_TYPE_BITS) === SYMBOLIC_LINK;
      if (!isLink && !nameOf(entry).endsWith('/')) entries.push(entry);
    }
  } catch (error) {
    if (error instanceof SpoolError) throw error;
    writer.report(
      'is truncated or corrupt (zip: its list of files is missing or damaged); copy it again or repair it with zip -FF',
    );
  }
  return { zip, entries };
}

async function unpackEntry(
  zip: ZipFile,
  entry: Entry,
  writer: MemberWriter,
  limits: UnpackLimits,
): Promise<void> {
  const name = nameOf(entry);
  if (!entry.canDecodeFileData()) {
    const why = entry.isEncrypted()
      ? 'it is encrypted'
      : 'its compression method is neither store nor deflate';
    writer.report(`not read, ${why}: unpack it first`, name);
    return;
  }
  writer.begin(name, entry.getLastModDate().getTime());
  try {
    let checksum = 0;
    for await (const chunk of await zip.openReadStreamPromise(entry)) {
      limits.countBytes(chunk.length);
      writer.write(chunk);
      checksum = crc32(chunk, checksum);
    }
    if (checksum !== entry.crc32) throw new Error('the checksum does not match');
  } catch (error) {
    if (error instanceof SpoolError || error instanceof OutOfTime) throw error;
    // Throws again if the call was canceled.
    limits.countBytes(0);
    writer.report(
      `is truncated or corrupt (zip: ${errorReason(error)}); the part that could be unpacked was read`,
      name,
    );
  }
}

function nameOf(entry: Entry): string {
  return yauzl.getFileNameLowLevel(entry.generalPurposeBitFlag, entry.fileNameRaw, entry.extraFields, false);
}

/** Lets yauzl read a `Content`, so that an archive inside an archive needs no path. */
class ContentReader extends yauzl.RandomAccessReader {
  readonly #content: OpenContent;

  constructor(content: OpenContent) {
    super();
    this.#content = content;
  }

  override _readStreamForRange(start: number, end: number): Readable {
    const content = this.#content;
    let position = start;
    return new Readable({
      read() {
        const chunk = readPart(content, position, Math.min(CHUNK_BYTES, end - position));
        position += chunk.length;
        // Yield to the event loop, since stored members pass through no asynchronous decoder.
        setImmediate(() => this.push(chunk.length > 0 ? chunk : null));
      },
    });
  }
}
