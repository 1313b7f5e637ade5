/**
 * Caches the first and last bytes of a file on disk (its "ends"), which the detection of its format reads many times.
 */
import { statSync } from 'node:fs';
import { type Content, fileVersion, type OpenContent, readPart } from './content.ts';

/** Bytes at each end of a file that are sampled before it is read. */
export const END_BYTES = 16_384;
/** File times are coarse: a file that changed more recently could change again and keep its version. */
const SETTLED_MS = 100;

/** For a small file, `head` and `tail` are both the whole file. */
interface Ends extends Pick<OpenContent, 'size' | 'modifiedMs'> {
  version: string;
  head: Buffer;
  tail: Buffer;
}

/**
 * The ends of about a thousand files are held strongly for `HELD_MS`, so that they are not collected while the files
 * are probed.
 */
const MAX_HELD_BYTES = 1_024 * 2 * END_BYTES;
const HELD_MS = 5_000;
let held: { all: Ends[]; bytes: number } | undefined;

/**
 * The content of a file on disk. About ten probes look at the ends of a log before it is read, so these are served from
 * memory while the file is unchanged. That saves a tenth of a query over 600 small files. They are soon held only
 * weakly, so stored analyses do not retain them.
 */
export function rememberEnds(path: string, content: Content): Content {
  let remembered: WeakRef<Ends> | undefined;
  return {
    open() {
      const known = remembered?.deref();
      if (known !== undefined && known.version === currentVersion(path)) return withEnds(known, content);
      const opened = content.open();
      const ends = readEnds(opened);
      remembered = ends && hold(ends);
      return ends === undefined ? opened : withEnds(ends, content, opened);
    },
  };
}

function hold(ends: Ends): WeakRef<Ends> {
  if (held === undefined) {
    held = { all: [], bytes: 0 };
    setTimeout(() => {
      held = undefined;
    }, HELD_MS).unref();
  }
  held.bytes += Math.min(ends.size, 2 * END_BYTES);
  if (held.bytes <= MAX_HELD_BYTES) held.all.push(ends);
  return new WeakRef(ends);
}

/** Opens the file only for bytes between its ends. */
function withEnds({ head, tail, ...stats }: Ends, content: Content, given?: OpenContent): OpenContent {
  const { size } = stats;
  let opened = given;
  const file = (): OpenContent => {
    opened ??= content.open();
    return opened;
  };
  const copy = (buffer: Buffer, position: number): Buffer | undefined => {
    const inTail = position - (size - tail.length);
    if (inTail >= 0) return buffer.subarray(0, tail.subarray(inTail).copy(buffer));
    return position + buffer.length > head.length
      ? undefined
      : buffer.subarray(0, head.copy(buffer, 0, position));
  };
  // The file may have grown since its version was checked.
  const within = (buffer: Buffer, position: number): Buffer => buffer.subarray(0, size - position);
  return {
    ...stats,
    read: async (buffer, position) =>
      copy(buffer, position) ?? file().read(within(buffer, position), position),
    readSync: (buffer, position) =>
      copy(buffer, position) ?? file().readSync(within(buffer, position), position),
    [Symbol.dispose]: () => opened?.[Symbol.dispose](),
  };
}

/** Undefined if the file changed just now, shrank or cannot be read. Its reader reports the last two. */
function readEnds(opened: OpenContent): Ends | undefined {
  const { size, modifiedMs, version } = opened;
  if (version === undefined || Date.now() - modifiedMs < SETTLED_MS) return undefined;
  const length = size <= 2 * END_BYTES ? size : END_BYTES;
  try {
    const head = readPart(opened, 0, length);
    const tail = length === size ? head : readPart(opened, size - length, length);
    return head.length === length && tail.length === length
      ? { size, modifiedMs, version, head, tail }
      : undefined;
  } catch {
    return undefined;
  }
}

function currentVersion(path: string): string | undefined {
  try {
    return fileVersion(statSync(path));
  } catch {
    // Opening the file reports the reason.
    return undefined;
  }
}
