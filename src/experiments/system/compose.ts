/** Recognizes a Compose file that was given as a system file, and says how to tap its containers. */

import { elementsOf, isObject } from '#common/json';
import { shellQuote } from '#common/safety/command-line';
import { MAX_PORT, SERVICE_NAME, tapPortFor } from './spec.ts';

const SERVICE_KEYS = ['image', 'build', 'extends'];
const MAX_SHOWN = 12;
/** The short syntax of a published port: `[ADDRESS:]PUBLISHED:TARGET[/PROTOCOL]`. A variable may give its default. */
const PUBLISHED = /(?:^|:|:?-)(\d{1,5})\}?:\d{1,5}(?:\/tcp)?$/;

/** Returns the advice for a Compose file, or undefined for any other file. */
export function adviceOnCompose(path: string, content: unknown): string | undefined {
  const entries = Object.entries(isObject(content) && isObject(content.services) ? content.services : {});
  if (!entries.some(([, service]) => isObject(service) && SERVICE_KEYS.some((key) => key in service)))
    return undefined;
  const taps = entries.flatMap(([name, service]) =>
    publishedPorts(isObject(service) && SERVICE_NAME.test(name) ? service.ports : []).map((port, i) => {
      const tap = tapPortFor(port);
      return `${i === 0 ? name : `${name}-${port}`}: { tap: "${tap}:${port}" }`;
    }),
  );
  const services = `services: { ${taps.slice(0, MAX_SHOWN).join(', ') || 'db: { tap: "15432:5432" }'} }`;
  return [
    `${path} is a Compose file, and not a system file. Start its containers with \`docker compose -f ${shellQuote(path)} up -d --wait\`, and tap their published ports in a system file with the line \`${services}\`.`,
    ...(taps.length > 0
      ? []
      : ['No service publishes a fixed port yet, so first add one, such as ports: ["5432:5432"].']),
    'Let the test connect to the first port of each tap. What the containers send each other does not pass a tap.',
  ].join(' ');
}

function publishedPorts(ports: unknown): number[] {
  return elementsOf(ports).flatMap((entry) => {
    const isTcp = isObject(entry) && (entry.protocol ?? 'tcp') === 'tcp';
    const port = Number(isTcp ? entry.published : PUBLISHED.exec(String(entry).slice(-100))?.[1]);
    return port >= 1 && port <= MAX_PORT ? port : [];
  });
}
