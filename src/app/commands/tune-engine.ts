import { setFlagsFromString } from 'node:v8';

/** Tunes V8 for scans, which run hundreds of functions for a few seconds. Call it before the scan code is loaded. */
export function tuneEngine(): void {
  // The old generation grows by half between collections, which lowers the peak memory by a seventh.
  setFlagsFromString('--heap-growing-percent=50');
  // V8 13 (Node 24) would let the young generation grow by over 100 MB.
  if (process.versions.v8.startsWith('13.')) setFlagsFromString('--semi-space-growth-factor=1');
  // V8 11 (Node 20) optimizes a function after 130 KB of executed bytecode. Waiting longer saves a fifth of the CPU
  // time, in the compiler's threads, and adds a tenth to that of the main thread. Later engines have no such budget.
  if (process.versions.v8.startsWith('11.')) setFlagsFromString('--interrupt-budget=600000');
}
