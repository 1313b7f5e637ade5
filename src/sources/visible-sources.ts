/**
 * Finds the sources (systems such as Loki or a Kubernetes cluster) that a user's environment and configuration files
 * point to, so that they can be offered for configuration. Starts no program and sends no request.
 */

import { existsSync, readFileSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { load } from 'js-yaml';
import { asString, membersOf } from '#common/json';
import { maskSecrets } from '#common/safety/mask-secrets';
import type { Environment } from './source.ts';

export interface VisibleSource {
  kind: string;
  /** For `DSDEBUG_SOURCES`. It holds no credential. */
  definition: string;
  /** What shows that the source exists, such as a variable's name. */
  origin: string;
  /** The names of the variables that are set for it. */
  variables: string[];
}

/** The variable that holds the address of each kind. Its other variables have the same first word. */
const ADDRESS_VARIABLES: Readonly<Record<string, string>> = {
  grafana: 'GRAFANA_URL',
  loki: 'LOKI_ADDR',
  victorialogs: 'VICTORIALOGS_URL',
  opensearch: 'OPENSEARCH_ENDPOINT',
  elasticsearch: 'ES_URL',
  clickhouse: 'CLICKHOUSE_URL',
  jaeger: 'JAEGER_URL',
  tempo: 'TEMPO_URL',
  prometheus: 'PROMETHEUS_URL',
};

/** A host and a short path of words. A login, a query or another path may hold a secret. */
const PLAIN_URL = /^https?:\/\/[\w.:[\]-]{1,260}(?:\/[a-z/-]{0,20})?$/;
/** A name that fits into a definition. */
const PLAIN_CONTEXT = /^[^\s,#]{1,250}$/;

export function findVisibleSources(env: Environment): VisibleSource[] {
  const namesWith = (prefix: string): string[] =>
    Object.keys(env).filter((name) => name.startsWith(prefix) && env[name]);
  const found: VisibleSource[] = [];
  // An MCP host has its own PATH, so programs are named by their full path.
  const [kubectl, docker] = [findProgram('kubectl', env), findProgram('docker', env)];
  const context = kubectl && currentContext(env);
  if (context)
    found.push({
      kind: 'kubernetes',
      definition: `cluster=kubernetes:${context}#kubectl=${kubectl}`,
      origin: "kubectl's current context",
      variables: namesWith('KUBECONFIG'),
    });
  if (docker)
    found.push({
      kind: 'docker',
      definition: `docker=docker#docker=${docker}`,
      origin: 'docker on the PATH',
      variables: namesWith('DOCKER_'),
    });
  for (const [kind, variable] of Object.entries(ADDRESS_VARIABLES)) {
    const url = env[variable];
    if (!url) continue;
    // Without an address, a source takes it from the variable.
    const address = PLAIN_URL.test(url) && maskSecrets(url) === url ? `:${url}` : '';
    const variables = namesWith(`${variable.split('_')[0]}_`).sort();
    found.push({ kind, definition: `${kind}=${kind}${address}`, origin: variable, variables });
  }
  return found;
}

/** Its path, encoded as the value of an option. */
function findProgram(name: string, { PATH = '' }: Environment): string | undefined {
  return PATH.split(delimiter)
    .filter(isAbsolute)
    .flatMap((folder) => [join(folder, name), join(folder, `${name}.exe`)])
    .find(existsSync)
    ?.replace(/[\s%&,;]/g, encodeURIComponent);
}

/** The current context of the kubeconfig. As for kubectl, the first file that names one decides. */
function currentContext({ KUBECONFIG, HOME, USERPROFILE }: Environment): string | undefined {
  const home = HOME || USERPROFILE;
  const inHome = home ? [join(home, '.kube', 'config')] : [];
  for (const path of KUBECONFIG ? KUBECONFIG.split(delimiter) : inHome) {
    try {
      const context = asString(membersOf(load(readFileSync(path, 'utf8')))['current-context']);
      if (context) return PLAIN_CONTEXT.test(context) ? context : undefined;
    } catch {
      // A file that is missing or damaged names none.
    }
  }
  return undefined;
}
