import type { Logs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

// Instances of a shop that take an order a second; the cases are written for the tests.

const startup = '0 info "starting server"\n0.5 info "listening on port 8080"';

/** A planned restart at a second. The new process listens `bootS` seconds after it starts. */
export const restart = (s: number, bootS = 0.5): string =>
  `${s} info "received SIGTERM, shutting down"\n${s + 1} info "starting server"\n${s + 1 + bootS} info "listening on port 8080"`;

/** One instance log per block: the routine lines plus that block. */
export function shopsWith(blocks: readonly string[], endS = 120): Logs {
  const orders = every(1, 1, endS, 'info "order taken" "n":#');
  return Object.fromEntries(
    blocks.map((block, i) => [`shop-${i + 1}.log`, service(`shop-${i + 1}`)(startup, orders, block)]),
  );
}

/** An application error caused by an unexpected value. */
export const THROWN = `error "TypeError: Cannot read properties of undefined (reading 'id')"`;
