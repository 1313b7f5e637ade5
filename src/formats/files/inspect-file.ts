/**
 * Decides from a file's first bytes whether it is text, must be unpacked, or is skipped, and says why. A hole is a run
 * of NUL bytes in a log, as left by rotation with `copytruncate`.
 */
import { isOtlpProtobuf } from '../otlp/framing.ts';
import { decompressHead, detectCompression } from './compression.ts';
import { type Located, type OpenContent, openContent, readPart } from './content.ts';
import { hasUtf16Line, toUtf8 } from './encoding.ts';

/** The type of a file, detected from its first bytes. */
export interface Inspection {
  bytes: number;
  modifiedMs: number;
  /** Changes with the file; absent for content that is not a file on disk. */
  version: string | undefined;
  /**
   * Set if it must be unpacked. `stream` is a tar archive, or compressed data other than gzip or zstd text. `otlp` is
   * protobuf, which is converted to JSON.
   */
  packed?: 'zip' | 'stream' | 'otlp';
  /** Why it is not read, worded to follow its name; undefined for text and archives. */
  refused?: string;
  /** Whether skipping it deserves a warning: yes for an archive of logs, no for an image. */
  shouldWarn?: boolean;
}

type Classification = Pick<Inspection, 'packed' | 'refused' | 'shouldWarn'>;

/** The number of leading bytes that decide whether a file is text. */
const HEAD_BYTES = 4096;
/** At most this share of a text's bytes are control characters that no text editor writes. */
const CONTROL_SHARE_OF_TEXT = 0.05;
/** A zstd block holds at most 128 KiB. */
const ZSTD_HEAD_BYTES = 132 * 1024;
const BINARY: Classification = { refused: 'binary, not text' };
const UNMARKED_UTF16: Classification = {
  refused: 'not read, it has UTF-16 but does not start with a byte order mark: save all of it as UTF-8',
  shouldWarn: true,
};
/** Zip files that hold a program or a document, not logs. */
const ZIPPED_PROGRAM = /\.(?:[jwea]ar|whl|egg|apk|nupkg|vsix|docx|pptx|odt|odp)$/i;
const SPREADSHEET = /\.(?:xlsx|xlsm|ods)$/i;

/** Containers of logs that are not read, by their first bytes, and what to do with them. */
const UNSUPPORTED: readonly { magic: string; advice: string }[] = [
  { magic: '\x04\x22\x4d\x18', advice: 'lz4 is not supported: decompress it first (unlz4)' },
  { magic: '7z\xbc\xaf\x27\x1c', advice: '7z archives are not supported: unpack the file first' },
  { magic: 'Rar!\x1a\x07', advice: 'rar archives are not supported: unpack the file first' },
  {
    magic: 'LPKSHHRH',
    advice: 'systemd journals are not supported: export the journal first (journalctl --file FILE -o export)',
  },
  {
    magic: 'ElfFile\0',
    advice: 'Windows event logs are not supported: export the log as text first (wevtutil qe)',
  },
];

/**
 * Opens a file and looks at its first bytes, decompressed where they are gzip or zstd.
 * @throws where it cannot be opened
 */
export function inspectFile(file: Located): Inspection {
  using content = openContent(file);
  const { size: bytes, modifiedMs, version } = content;
  return { bytes, modifiedMs, version, ...classifyContent(content, file.path) };
}

/** About `length` bytes from the start, decompressed where they are gzip or zstd. */
export function readHead(content: OpenContent, length: number): { head: Buffer; isCompressed: boolean } {
  const head = readPart(content, 0, length);
  const compression = detectCompression(head);
  if (compression !== 'gzip' && compression !== 'zstd') return { head, isCompressed: false };
  const packed = compression === 'gzip' ? head : readPart(content, 0, ZSTD_HEAD_BYTES);
  return { head: decompressHead(compression, packed).subarray(0, length), isCompressed: true };
}

/** Whether these are the first bytes of a tar archive (POSIX or GNU). */
export function isTar(head: Buffer): boolean {
  return /^ustar(?:\0| {2}\0)/.test(head.toString('latin1', 257, 265));
}

function classifyContent(content: OpenContent, path: string): Classification {
  const { head, isCompressed } = readHead(content, HEAD_BYTES);
  const start = head.toString('latin1', 0, 8);
  if (start.startsWith('PK\x03\x04')) return isCompressed ? { packed: 'stream' } : classifyZip(path);
  if (isTar(head) || detectCompression(head) !== undefined) return { packed: 'stream' };
  if (isOtlpProtobuf(head)) return { packed: 'otlp' };
  const unsupported = UNSUPPORTED.find(({ magic }) => start.startsWith(magic));
  if (unsupported !== undefined) return { refused: unsupported.advice, shouldWarn: true };
  if (isCompressed || !isHole(head)) return classifyText(head);
  // A file that starts with a hole is classified by its end.
  const tail = readPart(content, Math.max(0, content.size - HEAD_BYTES), HEAD_BYTES);
  return content.size > 0 && isHole(tail) ? BINARY : classifyText(tail);
}

/** Text may have a few stray NULs, or long runs of them: the holes that `copytruncate` and a loss of power leave. */
function classifyText(sample: Buffer): Classification {
  const text = toUtf8(sample)
    .toString('latin1')
    .replace(/\0{16,}/g, '');
  const controls = text.match(/[^\t-\r\x1b -\xff]/g)?.length ?? 0;
  if (controls <= text.length * CONTROL_SHARE_OF_TEXT) return {};
  return hasUtf16Line(sample) ? UNMARKED_UTF16 : BINARY;
}

function classifyZip(path: string): Classification {
  if (SPREADSHEET.test(path))
    return { refused: 'spreadsheets are not supported: save the sheet as CSV first', shouldWarn: true };
  return ZIPPED_PROGRAM.test(path) ? BINARY : { packed: 'zip' };
}

function isHole(bytes: Buffer): boolean {
  return bytes.every((byte) => byte === 0);
}
