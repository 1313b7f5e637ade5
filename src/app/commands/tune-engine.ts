import { setFlagsFromString } from 'node:v8';

/** Tunes V8 for analyses, which run hundreds of functions for a few seconds. Call it before their code is loaded. */
export function tuneEngine(): void {
  // V8 11 (Node 20) optimizes a function after 130 KB of executed bytecode. In a short analysis the compiler then
  // competes with it for little gain. Waiting longer shortens one of 3 s by a tenth. Later engines have no such budget.
  if (process.versions.v8.startsWith('11.')) setFlagsFromString('--interrupt-budget=300000');
}
