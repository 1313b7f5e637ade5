// Hosts as containers of Docker or pods of a StatefulSet: one in which nothing runs has no name and no address.
// Its peers then get no refusal, but "no such host" or no answer at all.
import { pidsOn, run, updateNames } from './network.mjs';

const LOOK_MS = 300;

/** From now on a host that was started leaves the network when its last process ends, and joins it with the next. */
export function runAsContainers(lab, network) {
  const started = new Set();
  const waiting = Object.keys(lab.scenario.startDelays ?? {});
  const setGone = (host, gone) => {
    if ((host.gone ?? false) === gone) return;
    host.gone = gone;
    run(network, ['ip', 'link', 'set', host.port, gone ? 'down' : 'up']);
    if (network.nameServer !== undefined) updateNames(network);
    lab.say(`container ${host.name} ${gone ? 'gone' : 'there'}`);
  };
  const { startHost } = lab;
  lab.startHost = async (host) => {
    for (const late of waiting.splice(0)) setGone(lab.host(late), true);
    started.delete(host);
    setGone(host, false);
    await startHost(host);
    await lab.sleep(LOOK_MS / 1000);
    if (pidsOn(host).length > 0) started.add(host);
  };
  const look = () => {
    for (const host of started) setGone(host, pidsOn(host).length === 0);
  };
  setInterval(look, LOOK_MS).unref();
}
