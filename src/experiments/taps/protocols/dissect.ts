import type { Dissector } from './dissector.ts';

/** A dissector for a new connection. */
export function dissect(): Dissector {
  return {
    read: (_, chunk) => [
      {
        words: chunk
          .toString('latin1', 0, 65536)
          .replace(/[*$]\d+\r\n/g, '')
          .split(/[^\x21-\x7e]+/)
          .filter(Boolean)
          .join(' '),
        start: 0,
      },
    ],
    end: () => [],
    isInMessage: () => false,
  };
}
