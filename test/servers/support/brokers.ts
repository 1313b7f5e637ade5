// Starts message brokers on loopback.
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { debianEnv, fromConda, fromDebian } from './install.ts';
import { freePort, type RunningServer, startServer } from './process.ts';

export const HOST = '127.0.0.1';

/** Values that no rule would know as secrets by their looks. The same in every run. */
export async function plantedValues(count: number): Promise<string[]> {
  return fc.sample(fc.stringMatching(/^[g-z]{11}$/), { seed: 20_270_109, numRuns: count, unbiased: true });
}

export function listensOn(port: number): () => Promise<boolean> {
  return async () => {
    const socket = connect(port, HOST);
    await once(socket, 'connect');
    socket.destroy();
    return true;
  };
}

export async function startRabbitMq(
  folder: string,
  port: number,
  password: string,
): Promise<RunningServer[]> {
  const root = fromConda('rabbitmq-server');
  const [mapperPort, clusterPort] = [await freePort(), await freePort()];
  const settings = [`listeners.tcp.1 = ${HOST}:${port}`, 'default_user = ann', `default_pass = ${password}`];
  writeFileSync(join(folder, 'rabbitmq.conf'), `${settings.join('\n')}\n`);
  const env = {
    PATH: `${join(root, 'bin')}:${process.env.PATH}`,
    LANG: 'C.UTF-8',
    ERL_EPMD_ADDRESS: HOST,
    ERL_EPMD_PORT: `${mapperPort}`,
    RABBITMQ_NODENAME: 'rabbit@localhost',
    RABBITMQ_DIST_PORT: `${clusterPort}`,
    RABBITMQ_CONFIG_FILE: join(folder, 'rabbitmq.conf'),
    RABBITMQ_ENABLED_PLUGINS_FILE: join(folder, 'plugins'),
    RABBITMQ_MNESIA_BASE: join(folder, 'data'),
    RABBITMQ_LOG_BASE: join(folder, 'log'),
    // With this, the script becomes the server instead of starting it as a child.
    RABBITMQ_ALLOW_INPUT: 'true',
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-noinput +S 1 -kernel inet_dist_use_interface {127,0,0,1}',
  };
  // Otherwise Erlang would leave its port mapper running as a daemon.
  const mapper = await startServer({
    program: join(root, 'bin/epmd'),
    folder,
    env,
    ready: listensOn(mapperPort),
  });
  const program = join(root, 'lib/rabbitmq/sbin/rabbitmq-server');
  return [await startServer({ program, folder, env, ready: listensOn(port) }), mapper];
}

export function mosquittoProgram(name: string): { program: string; env: Record<string, string> } {
  const root = fromDebian(['mosquitto', 'mosquitto-clients']);
  return { program: join(root, name === 'mosquitto' ? 'usr/sbin' : 'usr/bin', name), env: debianEnv(root) };
}
