import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { etcd, every } from '../write-log.ts';

const start = '0 info "server running"';
const down = (fromS: number, toS: number): string =>
  `${every(4, fromS, toS, 'info "HTTP request failed" "host":"web3:443","error":"Get https://web3:443/health: context deadline exceeded"')}
   ${toS} info "host is up" "host":"web3:443"`;

/** The first finding where two fellows probe a server that writes nothing. */
function first(...probes: string[]) {
  const front = etcd(start, ...probes, '130 info "cleaned the storage"');
  return diagnoseLogs({ 'web1.log': front, 'web2.log': front, 'web3.log': etcd(start) })[0];
}

describe('a quiet server whose probes time out', () => {
  it('comes and goes where it is told to be up in between', () => {
    const found = first(down(40, 51), down(60, 71), down(80, 91));
    expect(found).toMatchObject({ pattern: 'membership-flapping', culprits: ['web3'], role: 'root-cause' });
  });

  it('was away once, until it is told to be up, otherwise', () => {
    expect(first(down(40, 91))).toMatchObject({
      pattern: 'process-pause',
      end: expect.stringMatching(/10:01:/),
    });
  });
});
