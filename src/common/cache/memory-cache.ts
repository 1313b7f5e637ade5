/** Entries in memory, up to a total size. The least recently used go first. */
export class MemoryCache {
  readonly #entries = new Map<string, Uint8Array>();
  readonly #limitBytes: number;
  #bytes = 0;

  constructor(limitBytes: number) {
    this.#limitBytes = limitBytes;
  }

  /** A copy, which the caller may change or transfer. */
  read(key: string): Buffer | undefined {
    const bytes = this.#entries.get(key);
    if (bytes === undefined) return undefined;
    this.#entries.delete(key);
    this.#entries.set(key, bytes);
    return Buffer.from(new Uint8Array(bytes).buffer);
  }

  write(key: string, bytes: Uint8Array): void {
    this.delete(key);
    if (sizeOf(key, bytes) > this.#limitBytes) return;
    this.#entries.set(key, new Uint8Array(bytes));
    this.#bytes += sizeOf(key, bytes);
    for (const oldest of this.#entries.keys()) {
      if (this.#bytes <= this.#limitBytes) break;
      this.delete(oldest);
    }
  }

  delete(key: string): void {
    const bytes = this.#entries.get(key);
    if (bytes === undefined) return;
    this.#entries.delete(key);
    this.#bytes -= sizeOf(key, bytes);
  }
}

function sizeOf(key: string, bytes: Uint8Array): number {
  return key.length + bytes.length;
}
