import { statSync } from 'node:fs';
import { bufferContent, type Content, fileVersion, type OpenContent, readPart } from './content.ts';

const MAX_BYTES = 8 * 1024;
/** File times are coarse: a file that changed more recently could change again and keep its version. */
const SETTLED_MS = 100;

/**
 * The content of a file on disk, served from memory if the file is small and unchanged. A log is opened about ten times
 * to be probed, which for a small one costs more than parsing it. The bytes are held weakly, so stored analyses do not
 * retain them.
 */
export function rememberIfSmall(path: string, content: Content): Content {
  let remembered: WeakRef<OpenContent> | undefined;
  return {
    open() {
      const known = remembered?.deref();
      if (known !== undefined && known.version === currentVersion(path)) return known;
      remembered = undefined;
      const opened = content.open();
      const { size, modifiedMs, version } = opened;
      if (size > MAX_BYTES || version === undefined || Date.now() - modifiedMs < SETTLED_MS) return opened;
      const bytes = readOrClose(opened);
      // The reader reports a file that shrank.
      if (bytes.length < size) return opened;
      opened.close();
      const copy = { ...bufferContent(bytes, modifiedMs).open(), version };
      remembered = new WeakRef(copy);
      return copy;
    },
  };
}

function currentVersion(path: string): string | undefined {
  try {
    return fileVersion(statSync(path));
  } catch {
    // Opening the file reports the reason.
    return undefined;
  }
}

function readOrClose(opened: OpenContent): Buffer {
  try {
    return readPart(opened, 0, opened.size);
  } catch (error) {
    opened.close();
    throw error;
  }
}
