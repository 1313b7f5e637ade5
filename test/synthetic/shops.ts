import type { Logs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

// Instances of a shop that take an order a second; the cases are written for the tests.

const begins = '0 info "starting server"\n0.5 info "listening on port 8080"';

/** A planned restart at a second, and how long the new process takes until it serves. */
export const restart = (s: number, bootS = 0.5): string =>
  `${s} info "received SIGTERM, shutting down"\n${s + 1} info "starting server"\n${s + 1 + bootS} info "listening on port 8080"`;

/** The log of an instance for each block, with what else it writes. */
export function shopsWith(blocks: readonly string[], endS = 120): Logs {
  const sells = every(1, 1, endS, 'info "order taken" "n":#');
  return Object.fromEntries(
    blocks.map((block, i) => [`shop-${i + 1}.log`, service(`shop-${i + 1}`)(begins, sells, block)]),
  );
}

/** What the code throws at a value that it does not expect. */
export const THROWN = `error "TypeError: Cannot read properties of undefined (reading 'id')"`;
