/** Remembers what a run sent and printed, to show what a fault that did not fire may have meant. */

import { keepStart } from '#common/shorten';

const MAX_TEXTS = 5_000;
const TEXT_CHARS = 200;
const SHOWN = 3;

export class SeenTexts {
  /** Each text with where it was first seen. */
  readonly #texts = new Map<string, string>();

  /** @param text masked */
  add(where: string, text: string): void {
    const start = text.length > TEXT_CHARS ? keepStart(text, TEXT_CHARS) : text;
    if (this.#texts.size < MAX_TEXTS && !this.#texts.has(start)) this.#texts.set(start, where);
  }

  /** The texts that have the most of the wanted one's runs of three characters, in any case. The shorter comes first. */
  nearest(wanted: string): string[] {
    const lower = wanted.toLowerCase();
    const parts = Array.from({ length: Math.max(1, lower.length - 2) }, (_, i) => lower.slice(i, i + 3));
    return Array.from(this.#texts, ([text, where]) => {
      const own = text.toLowerCase();
      return { line: `${where}: ${text}`, shared: parts.filter((part) => own.includes(part)).length };
    })
      .sort((a, b) => b.shared - a.shared || a.line.length - b.line.length)
      .slice(0, SHOWN)
      .map(({ line }) => line);
  }
}
