// Hosts as in a service mesh: each connection to another host passes a proxy beside the program, which accepts it first
// and connects then. A program is never refused and never waits for a connection: it is connected, and then reset.
// With `inbound`, connections from other hosts pass it too, and all come from 127.0.0.6, as under Istio.
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { run, writeFile } from './network.mjs';

const [OUT, IN] = [15_001, 15_006];
/** The proxy's own connections are known by this group, as Istio's are by its user. */
const GROUP = 1337;
const SETTINGS = `global
  nbthread 1
  maxconn 2000
defaults
  mode tcp
  retries 0
  timeout connect 10s
  timeout client 1h
  timeout server 1h
listen outbound
  bind 127.0.0.1:${OUT} transparent
  server original 0.0.0.0
listen inbound
  bind :${IN} transparent
  server original 0.0.0.0 source 127.0.0.6
`;

/** Starts HAProxy for each host, in its network but not among its processes: no signal to those hits it. It logs nothing. */
export async function startSidecars(network, { inbound }) {
  for (const host of network.hosts.values()) {
    const file = writeFile(host, '/sidecar.cfg', SETTINGS);
    const argv = `--pdeathsig KILL --regid ${GROUP} --clear-groups nsenter -t ${host.holder.pid} -n -- haproxy -db -f ${file}`;
    // It ends with the driver, after the programs: none of them logs its end.
    spawn('setpriv', argv.split(' '), { stdio: 'ignore' });
    const others = `-o eth0 -p tcp -m owner ! --gid-owner ${GROUP}`;
    run(host, `iptables -t nat -A OUTPUT ${others} -j REDIRECT --to-ports ${OUT}`.split(' '));
    if (inbound)
      run(host, `iptables -t nat -A PREROUTING -i eth0 -p tcp -j REDIRECT --to-ports ${IN}`.split(' '));
  }
  await sleep(1000);
}
