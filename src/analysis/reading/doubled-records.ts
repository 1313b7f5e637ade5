import { type LogEvent, recordKey } from '../../logs/event.ts';

/** So many records from the top of a file decide. */
const LOOKED_AT = 400;
const LEAST_PAIRS = 5;

/**
 * Finds out whether a file holds its records twice, each directly after itself: a logger with two handlers, two shippers for
 * one file. Most of what is said must come an even number of times; what a program repeats comes any number of times.
 */
export class DoubledRecords {
  #records = 0;
  #last = '';
  /** Records that share a line are no copies of each other. */
  #line = 0;
  /** How often the last record has come in a row. */
  #times = 0;
  #even = 0;
  #odd = 0;

  see(event: Pick<LogEvent, 'raw' | 'timeMs' | 'line'>): void {
    if (this.#records >= LOOKED_AT || event.timeMs === undefined || event.line === this.#line) return;
    this.#records++;
    this.#line = event.line;
    const record = recordKey(event);
    if (record !== this.#last && this.#times > 0) {
      if (this.#times % 2 === 0) this.#even++;
      else this.#odd++;
      this.#times = 0;
    }
    this.#last = record;
    this.#times++;
  }

  get isDoubled(): boolean {
    return this.#even >= LEAST_PAIRS && this.#even > 2 * this.#odd;
  }
}
