import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import type { Life } from '../lives/lives.ts';

/** A time when a node's process did not run: it died, or it stood still. */
export interface Absence {
  node: Node;
  kind: 'crash' | 'pause';
  fromMs: number;
  /** Undefined where it lasts to the end of the logs. */
  toMs: number | undefined;
  /** The life that ended, for a crash. */
  life: Life | undefined;
  silence: (SilenceFact & { node: Node }) | undefined;
  /** What the node said when it came to itself. */
  waking: Observation[];
}

/** Signals of a node that still works but has lost its peers: what a cut-off node says and a paused one cannot. */
const CUT_OFF = [
  'peer-unreachable',
  'connection-timeout',
  'no-route',
  'quorum-lost',
  'leader-lost',
  'election-started',
  'leader-stepped-down',
  'request-timeout',
];

/** Words a node said that only a running process cut off from others says. */
export function cutOffWords(input: Case, node: Node, fromMs: number, toMs: number): Observation[] {
  return observationsOf(input, CUT_OFF, { observer: node, fromMs, toMs });
}
