import { describe, expect, it } from 'vitest';
import { buildModel } from '../../../src/diagnosis/build-model.ts';
import { endAtFault } from '../../../src/diagnosis/naming/login-ends.ts';
import { caseWith, says, speaker } from '../observe.ts';

const [client, server, other] = [speaker('shop'), speaker('db'), speaker('mail')];

function atFault(namingBoth: number): string | undefined {
  const refusals = Array.from({ length: 60 }, (_, i) =>
    says(20 + i, client, 'tls-failure', i < namingBoth ? [server, other] : [server]),
  );
  return endAtFault(buildModel(caseWith([client, server, other], refusals)), refusals)?.name;
}

describe('the end at fault in many failed handshakes', () => {
  it('is the server, though one record names a second one', () => expect(atFault(1)).toBe('db'));
  it('is the client where it fails at both again and again', () => expect(atFault(20)).toBe('shop'));
});
