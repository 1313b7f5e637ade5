// What practices send to the pharmacy; now and then with a mistake.
const DRUGS = ['amoxicillin', 'metformin', 'lisinopril', 'atorvastatin', 'omeprazole', 'sertraline'];
const upTo = (n) => 1 + Math.floor(Math.random() * n);

export const path = '/v1/prescriptions';

export function bodyOf(kind) {
  return {
    source: kind === 'bulk' ? 'carehomes-sync' : ['eprescribe', 'eprescribe', 'portal'][upTo(3) - 1],
    patientId: upTo(150) === 1 ? undefined : upTo(90_000),
    drug: DRUGS[upTo(DRUGS.length) - 1],
    quantity: upTo(120) === 1 ? 900 : 10 * upTo(9),
    refills: upTo(3) === 1 ? undefined : { allowed: upTo(4) },
    address: { zip: String(10_000 + upTo(80_000)), name: kind === 'odd' ? 'Ann 100% Lee' : 'Ann%20Lee' },
  };
}
