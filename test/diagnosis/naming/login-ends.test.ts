import { describe, expect, it } from 'vitest';
import { buildModel } from '../../../src/diagnosis/build-model.ts';
import { endsAtFault } from '../../../src/diagnosis/naming/login-ends.ts';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { caseWith, says, stream } from '../observe.ts';
import { every, service } from '../write-log.ts';

const [client, server, other] = [stream('shop'), stream('db'), stream('mail')];

function atFault(namingBoth: number): string | undefined {
  const refusals = Array.from({ length: 60 }, (_, i) =>
    says(20 + i, client, 'tls-failure', i < namingBoth ? [server, other] : [server]),
  );
  return endsAtFault(buildModel(caseWith([client, server, other], refusals)), refusals)[0]?.name;
}

describe('the end at fault in many failed handshakes', () => {
  it('is the server, though one record names a second one', () => expect(atFault(1)).toBe('db'));
  it('is the client where it fails at both again and again', () => expect(atFault(20)).toBe('shop'));
});

describe('the end at fault where a hub alone tells of a wrong password', () => {
  const blamed = (restartS: number): string[] | undefined =>
    diagnoseLogs({
      'hub.log': app('hub', every(5, 95, 119, 'error "authentication failed for leaf: wrong password"')),
      'leaf.log': service('leaf')(
        '0 info "service starting"\n0.3 info "listening"',
        `${restartS} info "received SIGTERM, shutting down"`,
        `${restartS + 1} info "service starting"\n${restartS + 1.3} info "listening"`,
        every(1, restartS + 2, 120, 'info "request done" "n":#'),
      ),
    })[0]?.culprits;

  it('is the other, where that was restarted a try earlier', () => expect(blamed(70)).toEqual(['leaf']));
  it('is not, where that was long ago', () => expect(blamed(20)).toEqual(['hub']));
});

describe('handshakes that all fail in one moment', () => {
  const patternsOf = (worksToS: number, endS = 120): string[] =>
    diagnoseLogs({
      'gate.log': service('gate')(
        every(1, 0, worksToS, 'info "request done" "n":#'),
        every(0.01, 80, 80.2, 'error "TLS handshake error from 10.0.0.7:4#: bad record MAC"'),
        every(1, 81, endS, 'info "request done" "n":#'),
      ),
    }).map(({ pattern }) => pattern);

  it('were left by their callers where the server ends a silence with them', () =>
    expect(patternsOf(50)).not.toContain('tls-auth-failure'));
  it('count where the log begins with them', () => expect(patternsOf(0)).toContain('tls-auth-failure'));
  it('count where the log ends with them', () => expect(patternsOf(50, 81)).toContain('tls-auth-failure'));
  it('count where it was at work', () => expect(patternsOf(80)).toContain('tls-auth-failure'));
});
