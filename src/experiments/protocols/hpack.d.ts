/** Types for the part of hpack.js, a decoder of HTTP/2 headers, that `http2.ts` uses. */

declare module 'hpack.js' {
  interface Decompressor {
    write(block: Buffer): void;
    /** Decodes what was written. Throws if that is not valid. */
    execute(): void;
    read(): { name: string; value: string } | null;
    updateTableSize(size: number): void;
  }
  export const decompressor: { create(options: { table: { maxSize: number } }): Decompressor };
}
