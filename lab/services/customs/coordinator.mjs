// Takes declarations from the queue and hands them to agents, whose heartbeats renew their leases.
import { call, log, redis, serve, settings, sleep } from './common.mjs';

const SLOTS = 4;
const agents = new Map();
const jobs = new Set();
const received = new Set();
let lastSeq = 0;
let completed = 0;

const jobsOf = (agentId) => [...jobs].filter((job) => job.agentId === agentId);
const about = ({ declarationId, agentId, attempt }) => ({ declarationId, agentId, attempt });
const putBack = (job, delayMs = 0) =>
  Object.assign(job, { agentId: undefined, notBefore: Date.now() + delayMs });

function heartbeat({ agentId, active, draining }) {
  if (!agents.has(agentId)) log.info({ agentId, slots: SLOTS }, 'agent registered');
  agents.set(agentId, { assignedAt: 0, ...agents.get(agentId), agentId, draining, seenAt: Date.now() });
  if (settings().renewLeases === false) return;
  for (const job of jobsOf(agentId)) if (active.includes(job.declarationId)) job.renewedAt = Date.now();
}

function leave({ agentId }) {
  agents.delete(agentId);
  log.info({ agentId }, 'agent signed off');
}

function result({ agentId, declarationId, error }) {
  const job = [...jobs].find((one) => one.declarationId === declarationId);
  if (job === undefined) return log.warn({ declarationId, agentId }, 'result for a job that is not open');
  if (error === undefined) {
    jobs.delete(job);
    completed += 1;
    log.info({ declarationId, agentId, turnaroundMs: Date.now() - job.receivedAt }, 'job completed');
  } else if (job.agentId === agentId) {
    log.warn({ ...about(job), reason: error }, 'job failed, rescheduling');
    putBack(job, 2000);
    if (job.attempt < 15) return;
    jobs.delete(job);
    log.error(about(job), 'out of attempts, job passed to a clerk');
  }
}

function checkIntake(seq) {
  if (!received.has(seq)) log.warn({ seq, lastSeq }, 'intake number not accounted for');
}

async function receive() {
  const text = await redis('queue', 'LPOP', 'declarations');
  if (text === undefined) return;
  const job = { ...JSON.parse(text), attempt: 0, notBefore: 0, receivedAt: Date.now() };
  received.add(job.seq);
  for (let seq = lastSeq + 1; seq < job.seq; seq += 1) setTimeout(checkIntake, 4000, seq);
  lastSeq = Math.max(lastSeq, job.seq);
  jobs.add(job);
}

function assign(job) {
  const [agent] = [...agents.values()]
    .filter(({ agentId, draining }) => !draining && jobsOf(agentId).length < SLOTS)
    .sort((a, b) => a.assignedAt - b.assignedAt);
  if (agent === undefined) return;
  const { agentId } = agent;
  agent.assignedAt = performance.now();
  Object.assign(job, { agentId, attempt: job.attempt + 1, renewedAt: Date.now() });
  log.info({ ...about(job), seq: job.seq }, 'job assigned');
  call(agentId, '/jobs', job).catch((err) => {
    log.warn({ ...about(job), agentId, err }, 'could not hand job to agent');
    if (job.agentId === agentId) putBack(job, 500);
  });
}

function sweep() {
  const { leaseMs = 8000, reclaim = true } = settings();
  for (const { agentId, seenAt } of agents.values()) {
    const lastSeenMs = Date.now() - seenAt;
    if (lastSeenMs < 6000) continue;
    agents.delete(agentId);
    log.warn({ agentId, lastSeenMs }, 'no heartbeat from agent, taken off the roster');
  }
  for (const job of jobs) {
    if (!reclaim || job.agentId === undefined || Date.now() - job.renewedAt < leaseMs) continue;
    log.warn({ ...about(job), leaseMs }, 'lease ran out, job back to pending');
    putBack(job);
  }
}

function reportLate() {
  for (const job of [...jobs].slice(0, 5)) {
    const ageMs = Date.now() - job.receivedAt;
    if (ageMs > 15_000 + job.pages * 100)
      log.warn({ ...about(job), ageMs }, 'job open past its filing target');
  }
}

function gauges() {
  const pending = jobsOf(undefined).length;
  return { agents: agents.size, pending, running: jobs.size - pending, completedTotal: completed };
}

setInterval(sweep, 500);
setInterval(reportLate, 7000);
serve({ '/heartbeat': heartbeat, '/leave': leave, '/result': result }, { gauges });
for (;;) {
  await receive().catch((err) => log.error({ err }, 'queue poll failed'));
  for (const job of jobsOf(undefined)) if (job.notBefore <= Date.now()) assign(job);
  await sleep(80);
}
