// Three agents answer tickets from a shared board. Run it with --fixed to claim a ticket in one step.
import { setTimeout as sleep } from 'node:timers/promises';

const isFixed = process.argv.includes('--fixed');
const tickets = Array.from({ length: 96 }, (_, i) => ({ id: `T-${100 + i}`, owner: undefined }));

function log(agent, msg, ticket) {
  process.stdout.write(`${JSON.stringify({ time: new Date(), level: 'info', node: agent, msg, ticket })}\n`);
}

/** The board is remote, so each call takes a moment. */
async function callBoard(action) {
  await sleep(2);
  return action();
}

const firstOpen = () => tickets.find(({ owner }) => owner === undefined);

/** Another agent can read the same open ticket between the two calls. */
async function claimInTwoSteps(agent) {
  const ticket = await callBoard(firstOpen);
  return ticket && callBoard(() => Object.assign(ticket, { owner: agent }));
}

function claimInOneStep(agent) {
  return callBoard(() => {
    const ticket = firstOpen();
    return ticket && Object.assign(ticket, { owner: agent });
  });
}

async function work(agent) {
  const claim = isFixed ? claimInOneStep : claimInTwoSteps;
  for (let ticket = await claim(agent); ticket; ticket = await claim(agent)) {
    log(agent, 'claimed ticket', ticket.id);
    await sleep(20);
    log(agent, 'sent reply', ticket.id);
    log(agent, 'completed ticket', ticket.id);
  }
}

// Agents that look at the board together collide. The third starts later.
await Promise.all([work('agent-1'), work('agent-2'), sleep(10).then(() => work('agent-3'))]);
