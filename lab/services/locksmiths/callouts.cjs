// Takes a call-out: has it priced, stores it, and announces it.
const { broker, database, post, serve } = require('./shared.cjs');

const db = database();
const schema = { body: { type: 'object', required: ['district', 'lock', 'phone'] } };

serve(async (app) => {
  const stream = (await broker(app.log)).jetstream();
  app.post('/callouts', { schema }, async (request, reply) => {
    const { district, lock, phone } = request.body;
    const answer = await post('http://quotes:8080/quotes', { district, lock }, 3000);
    if (!answer.ok) throw new Error(`quotes answered ${answer.status}`);
    const { pence } = await answer.json();
    const [{ id }] = await db('callouts').insert({ district, lock, phone, pence }).returning('id');
    await stream.publish('jobs.opened', JSON.stringify({ id, district, phone, pence }));
    return reply.code(201).send({ id, pence });
  });
});
