// Hands requests in turn to the replicas of pay that pass their checks, each with a short-lived token.
import { call, log, refusal, serve } from './common.mjs';

const failures = { pay1: 0, pay2: 0 };
const FALL = 2;
let turn = 0;

async function probe(upstream) {
  const { status, body } = await call(upstream, '/healthz', {}, 1000);
  if (status === 200 && failures[upstream] >= FALL) log('info', 'upstream back in rotation', { upstream });
  failures[upstream] = status === 200 ? 0 : failures[upstream] + 1;
  if (status !== 200) log('warn', 'health probe failed', { upstream, err: body.error });
  if (failures[upstream] === FALL) log('error', 'upstream taken out of rotation', { upstream });
}

setInterval(() => Object.keys(failures).map(probe), 3000);
serve(async (url, input) => {
  const upstreams = Object.keys(failures).filter((name) => failures[name] < FALL);
  turn += 1;
  for (const upstream of turn % 2 ? upstreams : upstreams.toReversed()) {
    const answer = await call(upstream, url, { ...input, issuedAt: Date.now() }, 5000);
    if (answer.code !== 'ECONNREFUSED') return { ...answer, fields: { upstream } };
    log('warn', 'trying next upstream', { reqId: input.id, upstream, err: answer.body.error });
  }
  return refusal(503, 'no upstream available');
});
