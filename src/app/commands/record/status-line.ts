/** The progress line of a long command, which stays at the bottom of the terminal without disturbing other output. */

const REDRAW_MS = 250;
const ERASE_LINE = '\r\x1b[K';
const LINE_FEED = 10;

/** A line on stderr that is redrawn below other output. It does nothing unless stderr is a terminal. */
export class StatusLine {
  readonly isEnabled: boolean;
  readonly #text: () => string;
  #timer: NodeJS.Timeout | undefined;
  #isDrawn = false;
  /** Whether other output ended in the middle of a line, such as a prompt, which must not be erased. */
  #isMidLine = false;

  constructor(isTerminal: boolean, text: () => string) {
    this.isEnabled = isTerminal && process.env.TERM !== 'dumb';
    this.#text = text;
  }

  start(): void {
    if (this.isEnabled) this.#timer = setInterval(() => this.#draw(), REDRAW_MS);
  }

  /** Makes room for output that is about to be written. */
  yieldTo(output: Buffer): void {
    this.clear();
    this.#isMidLine = output.at(-1) !== LINE_FEED;
  }

  clear(): void {
    if (this.#isDrawn) process.stderr.write(ERASE_LINE);
    this.#isDrawn = false;
  }

  stop(): void {
    clearInterval(this.#timer);
    this.clear();
  }

  #draw(): void {
    if (this.#isMidLine) return;
    // A line that wraps could not be erased.
    process.stderr.write(ERASE_LINE + this.#text().slice(0, (process.stderr.columns || 80) - 1));
    this.#isDrawn = true;
  }
}
