/**
 * Passes the signals with which a user or a canceling caller ends an experiment on to the parts that run its
 * processes.
 */

/** Compose stops at the first Ctrl-C and kills at the second, so only the third is replaced with SIGKILL. */
const FORWARDED_SIGNALS = 2;

/** @param isForced whether the signals keep coming, so that nothing is waited for any more */
type Listener = (signal: NodeJS.Signals, isForced: boolean) => void;

export class Interruption {
  readonly #controller = new AbortController();
  readonly #listeners = new Set<Listener>();
  #count = 0;
  #firstAt: string | undefined;

  /** Aborted by the first signal. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** When the first signal came. */
  get at(): string | undefined {
    return this.#firstAt;
  }

  send(signal: NodeJS.Signals): void {
    const isForced = ++this.#count > FORWARDED_SIGNALS;
    for (const listener of this.#listeners) listener(isForced ? 'SIGKILL' : signal, isForced);
    this.#firstAt ??= new Date().toISOString();
    this.#controller.abort();
  }

  listen(listener: Listener): Disposable {
    this.#listeners.add(listener);
    return { [Symbol.dispose]: () => void this.#listeners.delete(listener) };
  }
}
