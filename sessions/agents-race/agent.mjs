// Does the task unless it has an owner. With FIXED=1, the board checks that in the same step as the claim.
import { call, serve } from './http.mjs';

const agent = process.argv[2];
const claim = process.env.FIXED ? { agent, ifFree: true } : { agent };

serve({
  'POST /wake': async () => {
    const { owner } = await call('board', 'GET /tasks/lint');
    if (owner || (await call('board', 'PUT /tasks/lint/owner', claim)) === 'taken') return 'idle';
    await call('board', 'POST /tasks/lint/done', { agent });
    return 'worked';
  },
});
