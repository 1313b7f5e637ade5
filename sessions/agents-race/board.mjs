// A board with one task. A claim with `ifFree` is refused if the task has an owner.
import { serve } from './http.mjs';

let task;

serve({
  'PUT /tasks/lint': (given) => {
    task = { ...given, doneBy: [] };
    return 'ok';
  },
  'GET /tasks/lint': () => task,
  'PUT /tasks/lint/owner': ({ agent, ifFree }) => {
    if (ifFree && task.owner) return 'taken';
    task.owner = agent;
    return 'ok';
  },
  'POST /tasks/lint/done': ({ agent }) => {
    task.doneBy.push(agent);
    return 'ok';
  },
});
