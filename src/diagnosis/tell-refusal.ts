import type { Node } from '../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf, placeOf, placesOf } from './case.ts';
import type { Hypothesis } from './hypothesis.ts';

/** Why logins were refused, and what follows from that. */
export interface Refusal extends Pick<Hypothesis, 'firstMove'> {
  reason: string;
  /** The first record that gives the reason. */
  seen: Observation;
}

/** Reasons by the signal that states them, the most exact first, with what to do while they last. */
const REASONS: readonly [signal: string, reason: string, move: (name: string) => string][] = [
  [
    'certificate-expired',
    'a certificate has expired',
    (name) =>
      `look at the end date of the certificate of ${name} (openssl x509 -enddate), renew it and reload`,
  ],
  [
    'certificate-rejected',
    'a certificate is not accepted',
    (name) =>
      `compare the issuer, names and dates of the certificate of ${name} with what the other end trusts`,
  ],
];

/** The reason that the records of refused logins at a node give, where they give one. */
export function tellRefusal(
  input: Case,
  culprit: Node,
  refusals: readonly Observation[],
): Refusal | undefined {
  const places = placesOf(refusals);
  for (const [signal, reason, move] of REASONS) {
    const seen = observationsOf(input, [signal]).find((one) => places.has(placeOf(one)));
    if (seen) return { reason, seen, firstMove: { lasting: move(culprit.name) } };
  }
  return undefined;
}
