// The parts of unbzip2-stream that bzip2.ts uses. The package has no types for them, so its version is pinned.

declare module 'unbzip2-stream/lib/bit_iterator.js' {
  export interface BitReader {
    (bits: number): number;
    readonly bytesRead: number;
  }
  /** Calls `nextBuffer` at once, and again whenever the last buffer is used up. */
  export default function bitIterator(nextBuffer: () => Uint8Array): BitReader;
}

declare module 'unbzip2-stream/lib/bzip2.js' {
  import type { BitReader } from 'unbzip2-stream/lib/bit_iterator.js';

  const bzip2: {
    /** Reads a stream header; returns the block size in units of 100,000 bytes. */
    header(bits: BitReader): number;
    /** Decodes one block and checks it; returns the stream's checksum so far, or null at the end of the stream. */
    decompress(
      bits: BitReader,
      onByte: (byte: number) => void,
      work: Int32Array,
      workSize: number,
      streamChecksum: number,
    ): number | null;
  };
  export default bzip2;
}
