// A process that runs agents and carries out the calls of `run.mjs`, one at a time.
import { Agent, agreement, messaging, replica, voting } from './agent.mjs';

const JOBS = { agreement, messaging, replica, voting };
const { names, members, job, port, logs, fixed } = JSON.parse(process.argv[2]);

// Only the first agent of a process logs and takes calls.
const agents = names.map((name, i) => new Agent({ name, members, logs: i === 0 ? logs : undefined }));
await Promise.all(agents.map((agent) => agent.join(port)));
const [calls] = agents.map((agent) => JOBS[job](agent, { fixed }));
agents[0].log('info', 'joined the cluster', { members: members.length });

process.on('warning', ({ name, message }) => agents[0].log('warn', `${name}: ${message}`));
process.on('message', async ([method, ...args]) => process.send({ result: await calls[method](...args) }));
process.on('disconnect', () => process.exit());
process.send({});
