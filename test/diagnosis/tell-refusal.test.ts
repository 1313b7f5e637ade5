import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

const work = every(1, 0, 80, 'info "order taken" "n":#');

function refused(error: string, besides = '') {
  return diagnoseLogs({
    'shop.log': service('shop')(work, every(1, 50.5, 80, `error "call failed" "err":"bank: ${error}"`)),
    'bank.log': service('bank')(work, besides),
  })[0];
}

describe('refused logins', () => {
  it('say that a certificate has expired, and to renew it', () => {
    const finding = refused('certificate has expired');
    expect(finding?.title).toMatch(/: a certificate has expired$/);
    expect(finding?.recommendations?.[0]).toContain('end date of the certificate of bank');
  });
  it('say that a certificate is not accepted where its time has not yet come', () => {
    const early = 'x509: certificate has expired or is not yet valid: current time 10:00 is before 11:00';
    expect(refused(early)?.title).toMatch(/: a certificate is not accepted$/);
  });
  it('give no reason where the records give none', () => {
    expect(refused('authentication failed')?.title).toMatch(/are refused$/);
  });
  it('take no reason from a record of another time', () => {
    const old = '1.5 info "removed an expired certificate from the store"';
    expect(refused('authentication failed', old)?.title).toMatch(/are refused$/);
  });
});
