// One agent: its connection, its log and its four jobs. Each job has a bug that `fixed` removes.
import { createHash } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

/** Lines sent less lines received in this process. If it runs all agents, these are still on their way. */
let inFlight = 0;

/** Emits each message under its `type`. */
export class Agent extends EventEmitter {
  #socket;
  #logs;

  /** @param logs the folder for its log; without one it logs nothing */
  constructor({ name, members, logs }) {
    super();
    this.name = name;
    this.members = members;
    this.peers = members.filter((member) => member !== name);
    this.#logs = logs;
  }

  async join(port) {
    this.#socket = connect({ port, host: '127.0.0.1', noDelay: true });
    this.#write(this.name);
    createInterface({ input: this.#socket }).on('line', (line) => {
      inFlight--;
      const message = JSON.parse(line);
      this.emit(message.type, message);
    });
    await once(this, 'registered');
  }

  send(recipients, type, body) {
    const json = JSON.stringify({ type, from: this.name, ...body });
    for (const recipient of [recipients].flat()) this.#write(`${recipient} ${json}`);
  }

  #write(line) {
    inFlight++;
    this.#socket.write(`${line}\n`);
  }

  log(level, msg, fields) {
    if (this.#logs === undefined) return;
    const record = { time: new Date().toISOString(), level, node: this.name, msg, ...fields };
    appendFileSync(join(this.#logs, `${this.name}.log`), `${JSON.stringify(record)}\n`);
  }
}

const digest = (text) => createHash('sha256').update(text).digest();
const quorumOf = ({ members }) => Math.floor((2 * members.length) / 3) + 1;

/** Returns a function that counts one event for a key, and returns that key's total. */
function counter() {
  const counts = new Map();
  return (key) => counts.set(key, (counts.get(key) ?? 0) + 1).get(key);
}

/**
 * Two-phase agreement. The bug: in the first phase every agent sends its vote to every agent. The fix: the proposer
 * collects the votes and announces them in one message.
 */
export function agreement(agent, { fixed }) {
  const [votes, acks] = [counter(), counter()];
  agent.on('propose', ({ from, round }) =>
    agent.send(fixed ? from : agent.members, 'vote', { round, proposer: from }),
  );
  agent.on('vote', ({ round, proposer }) => {
    if (votes(round) !== quorumOf(agent)) return;
    if (fixed) agent.send(agent.members, 'votes', { round });
    else agent.send(proposer, 'ack', { round });
  });
  agent.on('votes', ({ from, round }) => agent.send(from, 'ack', { round }));
  agent.on('ack', ({ round }) => {
    if (acks(round) === quorumOf(agent)) agent.emit('decided');
  });
  return {
    /** Returns how long the decision took, even if it came too late. All agents must be in this process. */
    async propose(round, timeoutMs) {
      const [startMs, agents] = [performance.now(), agent.members.length];
      const timer = setTimeout(() => {
        agent.log('error', 'consensus round timed out', { round, agents, timeout_ms: timeoutMs });
      }, timeoutMs);
      agent.send(agent.members, 'propose', { round });
      await once(agent, 'decided');
      clearTimeout(timer);
      const duration_ms = Math.round((performance.now() - startMs) * 10) / 10;
      const msg = duration_ms < timeoutMs ? 'round committed' : 'discarded late decision';
      agent.log('info', msg, { round, agents, duration_ms });
      while (inFlight > 0) await sleep(20);
      return duration_ms;
    },
  };
}

const DEFAULT_POLICY = { limits: { maxCost: 100 } };
/** An agent has no capacity for about one proposal in five. */
const BUSY_BELOW = 256 / 5;

/**
 * Votes on proposals by a policy. The bugs: a reloaded policy replaces the defaults, and the resulting exception is
 * swallowed. The fix: the policy is merged with the defaults, and an exception is logged and counts as a no.
 */
export function voting(agent, { fixed }) {
  let policy = DEFAULT_POLICY;
  const decide = ({ round, cost }) =>
    cost <= policy.limits.maxCost && digest(`${agent.name} ${round}`)[0] >= BUSY_BELOW;
  agent.on('proposal', (proposal) => {
    const { from, round } = proposal;
    let accept = false;
    try {
      accept = decide(proposal);
    } catch (error) {
      if (!fixed) return;
      agent.log('error', 'could not evaluate proposal', { round, error: error.message });
    }
    agent.log('info', 'vote cast', { round, accept });
    agent.send(from, 'ballot', { round, accept });
  });
  return {
    reloadPolicy(loaded) {
      policy = fixed ? { ...DEFAULT_POLICY, ...loaded } : loaded;
      agent.log('info', 'policy reloaded', { sections: Object.keys(loaded).join() });
    },
    reportHealth: () => agent.log('info', 'health check passed'),
    async callVote(round, timeoutMs) {
      const tally = { yes: 0, no: 0 };
      const outcome = await new Promise((resolve) => {
        setTimeout(resolve, timeoutMs, 'timed out');
        agent.on('ballot', (ballot) => {
          if (ballot.round !== round) return;
          tally[ballot.accept ? 'yes' : 'no']++;
          if (tally.yes >= quorumOf(agent)) resolve('accepted');
          if (tally.no > agent.members.length - quorumOf(agent)) resolve('rejected');
        });
        agent.send(agent.members, 'proposal', { round, cost: 10 });
      });
      agent.removeAllListeners('ballot');
      agent.log(outcome === 'timed out' ? 'warn' : 'info', `proposal ${outcome}`, { round, ...tally });
    },
  };
}

const HEARTBEAT_MS = 250;
const SUSPECT_AFTER_MS = 2_000;

const covers = (a, b) => Object.entries(b).every(([node, count]) => (a[node] ?? 0) >= count);

/** The newer of two entries. Of concurrent ones the greater value wins, under a clock that covers both. */
function mergeEntries(a, b) {
  if (a === undefined || covers(b.clock, a.clock)) return b;
  if (covers(a.clock, b.clock)) return a;
  const nodes = Object.keys({ ...a.clock, ...b.clock });
  const clock = Object.fromEntries(
    nodes.map((node) => [node, Math.max(a.clock[node] ?? 0, b.clock[node] ?? 0)]),
  );
  return { value: [a.value, b.value].sort()[1], clock };
}

/**
 * A replicated map with a vector clock per entry. The bug: an update is sent once, so what a peer misses is never
 * repaired. The fix: a peer that returns is sent all entries.
 */
export function replica(agent, { fixed }) {
  const entries = {};
  const heardMs = new Map(agent.peers.map((peer) => [peer, performance.now()]));
  const lost = new Set();
  const hash = () =>
    digest(
      Object.entries(entries)
        .map(([key, { value }]) => `${key}=${value}`)
        .sort()
        .join(),
    ).toString('hex', 0, 4);
  const apply = (received) => {
    for (const [key, entry] of Object.entries(received)) entries[key] = mergeEntries(entries[key], entry);
  };
  setInterval(() => {
    agent.send(agent.peers, 'heartbeat');
    for (const [peer, lastMs] of heardMs) {
      if (lost.has(peer) || performance.now() - lastMs < SUSPECT_AFTER_MS) continue;
      lost.add(peer);
      agent.log('warn', `peer ${peer} is unreachable: heartbeat timed out`);
    }
  }, HEARTBEAT_MS);
  agent.on('heartbeat', ({ from }) => {
    heardMs.set(from, performance.now());
    if (!lost.delete(from)) return;
    agent.log('info', `peer ${from} is reachable again`);
    if (fixed) agent.send(from, 'reconcile', { entries });
  });
  agent.on('update', (update) => apply(update.entries));
  agent.on('reconcile', (all) => {
    apply(all.entries);
    agent.log('info', 'reconciled', { with: all.from, state_hash: hash() });
  });
  return {
    write(key, value) {
      const { clock = {} } = entries[key] ?? {};
      entries[key] = { value, clock: { ...clock, [agent.name]: (clock[agent.name] ?? 0) + 1 } };
      agent.log('info', 'stored entry', { key, value });
      agent.send(agent.peers, 'update', { entries: { [key]: entries[key] } });
    },
    reportState: () =>
      agent.log('info', 'state summary', { keys: Object.keys(entries).length, state_hash: hash() }),
    snapshot: () => ({ node: agent.name, taken_at: new Date().toISOString(), entries }),
  };
}

const MAX_HISTORY = 100;
const PAYLOAD = 'x'.repeat(16_384);

/**
 * Requests and replies. The bugs: every message stays in the history, and the listener for a reply is never removed.
 * The fix: both are bounded.
 */
export function messaging(agent, { fixed }) {
  const history = [];
  let requests = 0;
  agent.on('request', (message) => {
    history.push(message);
    if (fixed && history.length > MAX_HISTORY) history.shift();
    agent.send(message.from, 'reply', { id: message.id });
  });
  const request = (peer) =>
    new Promise((resolve) => {
      const id = ++requests;
      agent.on('reply', function onReply(reply) {
        if (reply.id !== id) return;
        if (fixed) agent.off('reply', onReply);
        resolve();
      });
      agent.send(peer, 'request', { id, payload: PAYLOAD });
    });
  return {
    async sendRequests(count) {
      for (let i = 0; i < count; i++) await request(agent.peers[i % agent.peers.length]);
    },
    measure() {
      globalThis.gc();
      const heap_mb = Math.round((process.memoryUsage().heapUsed / 2 ** 20) * 10) / 10;
      agent.log('info', 'resource usage', { heap_mb });
      return {
        heap_mb,
        history_size: history.length,
        listeners: agent.listenerCount('reply'),
        requests_total: requests,
      };
    },
  };
}
