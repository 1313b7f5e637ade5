// An outside API. /srv/behaviour.json says how it answers: after about `ms`; a `share` of calls with `status`;
// the next call of the address `silentTo` never. Now and then it is slow or fails by itself.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';

let behaviour = {};
let hasBeenSilent = false;
function readBehaviour() {
  try {
    behaviour = JSON.parse(readFileSync('/srv/behaviour.json', 'utf8'));
  } catch {
    // It is being written.
  }
}
readBehaviour();
setInterval(readBehaviour, 250);

createServer({ keepAliveTimeout: 120_000 }, (request, response) => {
  const { ms, share = 0, status, silentTo } = behaviour;
  request.resume();
  if (!hasBeenSilent && request.socket.remoteAddress === silentTo) {
    hasBeenSilent = true;
    return;
  }
  const usual = Math.random() < 0.004 ? 502 : 200;
  const answer = () => {
    response.writeHead(Math.random() < share ? status : usual, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ id: Math.random().toString(36).slice(2, 10), score: Math.random() }));
  };
  setTimeout(answer, ms * (0.6 + Math.random() * 0.8) + (Math.random() < 0.01 ? 300 : 0));
}).listen(80, '0.0.0.0');
