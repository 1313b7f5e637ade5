// The procurement portals: push as many notices a second as /srv/rate says, or the one document named.
const { readFileSync } = require('node:fs');
const { request } = require('node:http');

const PORTALS = ['ted', 'find-a-tender', 'boamp', 'doffin'];
const below = (n) => Math.floor(Math.random() * n);

function push(document) {
  request('http://collector:8000/notices', { method: 'POST' }, (response) => response.resume())
    .on('error', () => {})
    .end(JSON.stringify({ portal: PORTALS[below(4)], buyer: `B${1000 + below(900)}`, document }));
}

if (process.argv[2]) push(process.argv[2]);
else
  setInterval(() => {
    if (Math.random() >= Number(readFileSync('/srv/rate', 'utf8')) / 40) return;
    push(Math.random() < 0.01 ? undefined : `${100000 + below(799999)}.pdf`);
  }, 25);
