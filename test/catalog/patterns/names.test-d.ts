// Compiled by `npm run test:full`, not run. Each misspelled name follows its correct twin and must not compile.
import type { Candidate, Claim } from '../../../src/old-diagnosis/causes/detectors/detector.ts';
import type { StatedFault } from '../../../src/old-diagnosis/causes/detectors/stated-fault.ts';
import type {
  Observation,
  ObservationIndex,
} from '../../../src/old-diagnosis/records/observations/observation.ts';
import { UNREACHABLE } from '../../../src/old-diagnosis/records/observations/signal-groups.ts';

declare const candidate: Candidate;
declare const observation: Observation;
declare const observations: ObservationIndex;

declare function propose(claim: Claim): void;
declare function state(fault: StatedFault): void;
declare function decide(condition: unknown): void;

const message = { id: 'unexplained' } as const;
const features = { fatal: true };
const lines = { signals: ['device-failed'], culprit: 'origin' } as const;

// Patterns
propose({ pattern: 'program-error', message, features });
// @ts-expect-error
propose({ pattern: 'program-eror', message, features });
decide(candidate.pattern === 'node-crash');
// @ts-expect-error
decide(candidate.pattern === 'node-crsh');

// Messages
propose({ pattern: 'node-crash', message: { id: 'untimed' }, features: {} });
// @ts-expect-error
propose({ pattern: 'node-crash', message: { id: 'untimd' }, features: {} });
// @ts-expect-error: a message of another pattern
propose({ pattern: 'node-crash', message, features });
state({ ...lines, pattern: 'disk-full', message: 'no-space' });
// @ts-expect-error: a message of another pattern
state({ ...lines, pattern: 'disk-failure', message: 'no-space' });

// Signals
observations.find(['connection-refused', 'crash-report']);
// @ts-expect-error
observations.find(['connection-refusd']);
decide([observation.signal === 'no-route', UNREACHABLE.includes('no-route')]);
// @ts-expect-error
decide(observation.signal === 'no-rout');
// @ts-expect-error
decide(UNREACHABLE.includes('no-rout'));

// Features
propose({ pattern: 'program-error', message, features: { ...features } });
// @ts-expect-error: also in a spread, where the compiler allows unknown keys
propose({ pattern: 'program-error', message, features: { ...{ fatl: true } } });
// @ts-expect-error: a feature of another finding
propose({ pattern: 'program-error', message, features: { exited: true } });
state({ ...lines, pattern: 'disk-failure', message: 'io-error', features: () => ({ exited: true }) });
// @ts-expect-error
state({ ...lines, pattern: 'disk-failure', message: 'io-error', features: () => ({ exitd: true }) });
// @ts-expect-error: the finding weighs a feature that is not given
state({ ...lines, pattern: 'disk-failure', message: 'io-error' });
decide(candidate.features.singleLock);
// @ts-expect-error
decide(candidate.features.singleLok);
