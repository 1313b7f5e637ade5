// Hosts as containers of Docker or pods of a StatefulSet: one in which nothing runs has no name and no address.
// Its peers then get no refusal, but "no such host" or no answer at all.
// With `probed`, one that stands still or is cut off loses its name too after a while, as a pod that is not ready.
// With `moving`, one that is started again has another address, as a pod always has.
import { readFileSync } from 'node:fs';
import { moveHost, pidsOn, run, updateNames } from './network.mjs';

const LOOK_MS = 300;
/** Three probes, two seconds apart, have failed. */
const NOT_READY_MS = 6000;

/** From now on a host that was started leaves the network when its last process ends, and joins it with the next. */
export function runAsContainers(lab, network, { probed, moving }) {
  const started = new Set();
  const hasRun = new Set();
  const waiting = Object.keys(lab.scenario.startDelays ?? {});
  const setListed = (host, listed) => {
    if (!host.unlisted === listed) return;
    host.unlisted = !listed;
    if (network.nameServer !== undefined) updateNames(network);
    lab.say(`${host.name} ${listed ? 'has its name again' : 'has no name'}`);
  };
  const setGone = (host, gone) => {
    if ((host.gone ?? false) === gone) return;
    host.gone = gone;
    run(network, ['ip', 'link', 'set', host.port, gone ? 'down' : 'up']);
    setListed(host, !gone);
  };
  const { startHost } = lab;
  lab.startHost = async (host) => {
    for (const late of waiting.splice(0)) setGone(lab.host(late), true);
    started.delete(host);
    if (moving && hasRun.has(host) && pidsOn(host).length === 0) {
      setGone(host, true);
      moveHost(host);
      lab.say(`${host.name} has the address ${host.ip}`);
    }
    hasRun.add(host);
    setGone(host, false);
    await startHost(host);
    await lab.sleep(LOOK_MS / 1000);
    if (pidsOn(host).length > 0) started.add(host);
  };
  const look = () => {
    const links = probed ? run(network, ['ip', '-br', 'link', 'show', 'up']) : '';
    for (const host of started) {
      const pids = pidsOn(host);
      setGone(host, pids.length === 0);
      if (!probed || host.gone) continue;
      const isUp = new RegExp(`^${host.port}@\\S+ +UP`, 'm').test(links);
      if (host.readyMs === undefined || (isUp && !pids.some(standsStill))) host.readyMs = Date.now();
      setListed(host, Date.now() - host.readyMs < NOT_READY_MS);
    }
  };
  setInterval(look, LOOK_MS).unref();
}

function standsStill(pid) {
  try {
    return readFileSync(`/proc/${pid}/status`, 'utf8').includes('(stopped)');
  } catch {
    return false;
  }
}
