/** A document with more text around its spans is not a trace export. */
const MAX_CHARS = 64 * 1024 * 1024;
/** Replaces a part that was already emitted. */
const HANDED_ON = '0';

/** The envelope of a document: its text without the spans, as far as it has been read and not yet emitted. */
export class EnvelopeText {
  #pieces: string[] = [];
  #chars = 0;

  /** The index that the next piece will get. */
  get pieces(): number {
    return this.#pieces.length;
  }

  /** Returns false if the envelope exceeds its size limit. */
  add(text: string): boolean {
    this.#pieces.push(text);
    this.#chars += text.length;
    return this.#chars <= MAX_CHARS;
  }

  /** Removes and returns the text from piece `start` on. */
  take(start: number): string {
    const text = this.#pieces.slice(start).join('');
    this.#pieces.length = start;
    this.#chars -= text.length;
    this.add(HANDED_ON);
    return text;
  }

  clear(): void {
    this.#pieces = [];
    this.#chars = 0;
  }
}
