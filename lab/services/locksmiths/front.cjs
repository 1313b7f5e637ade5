// The public API: passes a call-out to one of two instances, and to the other when the first refuses.
const { post, serve } = require('./shared.cjs');

const INSTANCES = ['callouts-1', 'callouts-2'];
let turn = 0;

serve((app) => {
  app.post('/api/callouts', async (request, reply) => {
    turn += 1;
    for (const step of [turn, turn + 1]) {
      const upstream = INSTANCES[step % 2];
      try {
        const answer = await post(`http://${upstream}:8080/callouts`, request.body, 6000);
        return reply.code(answer.status).send(await answer.json());
      } catch (err) {
        request.log.error({ err, upstream }, 'upstream request failed');
        if (err.name === 'TimeoutError') return reply.code(504).send({ error: 'Gateway Timeout' });
      }
    }
    return reply.code(502).send({ error: 'Bad Gateway' });
  });
});
