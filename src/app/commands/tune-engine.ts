import { setFlagsFromString } from 'node:v8';

/**
 * Tunes V8 for scans, which run hundreds of functions for a few seconds. Call it before the scan code is loaded.
 * Savings were measured on 200 MB of logs. The old generation grows by half between collections, which keeps the peak
 * memory for hundreds of nodes down. V8 11 (Node 20) reoptimizes a function after every 130 KB of executed
 * bytecode; a larger budget saves a twelfth of the CPU time. Its parallel scavenger also costs more than it saves,
 * because few young objects survive. Later engines have a middle tier and no such budget.
 */
export function tuneEngine(): void {
  setFlagsFromString('--heap-growing-percent=50');
  // V8 13 (Node 24) would let the young generation grow by over 100 MB.
  if (process.versions.v8.startsWith('13.')) setFlagsFromString('--semi-space-growth-factor=1');
  if (!process.versions.v8.startsWith('11.')) return;
  setFlagsFromString('--interrupt-budget=600000');
  // Loop peeling costs more compile time than it saves.
  setFlagsFromString('--no-turbo-loop-peeling');
  setFlagsFromString('--no-parallel-scavenge');
}
