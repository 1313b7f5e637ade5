// Certificates for the hosts of a run, from an authority of its own.
import { mkdirSync, readFileSync } from 'node:fs';
import { run, writeFile } from './network.mjs';

/** Where a host finds its own certificate, one that has expired, their key and the authority. */
export const TLS = {
  own: '/srv/tls/own.pem',
  expired: '/srv/tls/expired.pem',
  key: '/srv/tls/key.pem',
  authority: '/srv/tls/ca.pem',
};

const SIGN = 'x509 -req -in request -CA ca.pem -CAkey ca.key -CAcreateserial -extfile names';

/** Writes the files of `TLS` on every host; each has a folder `/srv` for itself. */
export function certify(lab) {
  const hosts = lab.hosts();
  const [first] = hosts;
  openssl(first, 'req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=lab-ca -keyout ca.key -out ca.pem');
  const files = ['ca.pem', 'ca.key'].map((name) => [
    name,
    readFileSync(`${first.dir}/srv/tls/${name}`, 'utf8'),
  ]);
  for (const host of hosts) {
    for (const [name, text] of files) writeFile(host, `/srv/tls/${name}`, text);
    writeFile(host, '/srv/tls/names', `subjectAltName=IP:${host.ip},DNS:${host.name}\n`);
    openssl(host, `req -newkey rsa:2048 -nodes -subj /CN=${host.name} -keyout key.pem -out request`);
    openssl(host, `${SIGN} -days 90 -out own.pem`);
    openssl(host, `${SIGN} -days -1 -out expired.pem`);
    run(host, ['chmod', '-R', 'a+rX', '/srv/tls']);
  }
}

/** A host's own certificate (see `certify`) is replaced by one that lasts longer. */
export function renew(host) {
  openssl(host, `${SIGN} -days 180 -out own.pem`);
}

function openssl(host, argumentsText) {
  mkdirSync(`${host.dir}/srv/tls`, { recursive: true });
  run(host, ['sh', '-c', `cd /srv/tls && openssl ${argumentsText}`]);
}
