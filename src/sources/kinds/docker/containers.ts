/** The containers of an engine, without their commands, and which of them a selector means. */

import { z } from 'zod';
import type { Program } from '../containers/program.ts';

export const PROJECT_LABEL = 'com.docker.compose.project';
export const SERVICE_LABEL = 'com.docker.compose.service';
const IDS_PER_INSPECT = 100;

export const labelsSchema = z.record(z.string(), z.string()).nullish();
export type ContainerLabels = z.infer<typeof labelsSchema>;

const healthSchema = z.object({
  Status: z.string(),
  FailingStreak: z.number().optional(),
  /** The engine keeps the last five checks. */
  Log: z
    .array(
      z
        .object({ Start: z.string(), End: z.string(), ExitCode: z.number() })
        .partial()
        .extend({ Output: z.string().default('') }),
    )
    .nullish(),
});

const containerSchema = z.object({
  Id: z.string(),
  Created: z.string(),
  Name: z.string().transform((name) => name.replace(/^\//, '')),
  RestartCount: z.number(),
  State: z.object({
    Status: z.string(),
    Running: z.boolean().optional(),
    Paused: z.boolean().optional(),
    Restarting: z.boolean().optional(),
    OOMKilled: z.boolean(),
    Dead: z.boolean().optional(),
    ExitCode: z.number(),
    Error: z.string().optional(),
    StartedAt: z.string(),
    FinishedAt: z.string(),
    Health: healthSchema.nullish(),
  }),
  NetworkSettings: z.object({
    Networks: z
      .record(z.string(), z.object({ IPAddress: z.string(), Aliases: z.array(z.string()).nullish() }))
      .nullish(),
  }),
  Config: z.object({
    Image: z.string().optional(),
    Labels: labelsSchema,
    ExposedPorts: z.record(z.string(), z.object({})).nullish(),
    Env: z.array(z.string()).nullish(),
  }),
  HostConfig: z.object({
    Memory: z.number().optional(),
    RestartPolicy: z.object({ Name: z.string(), MaximumRetryCount: z.number() }).partial().nullish(),
    LogConfig: z.object({ Type: z.string(), Config: labelsSchema }),
  }),
});
export type DockerContainer = z.infer<typeof containerSchema>;

/**
 * Lists and inspects the containers, including stopped ones.
 * @param projects the Compose projects, or empty for all containers
 */
export async function listContainers(
  docker: Program,
  projects: readonly string[],
): Promise<DockerContainer[]> {
  const ids: string[] = [];
  const filters = projects.map((project) => [`--filter=label=${PROJECT_LABEL}=${project}`]);
  for (const filter of filters.length > 0 ? filters : [[]])
    ids.push(
      ...((await docker.text(['ps', '--all', '--quiet', '--no-trunc', ...filter])).match(/\w+/g) ?? []),
    );
  const containers: DockerContainer[] = [];
  for (let start = 0; start < ids.length; start += IDS_PER_INSPECT) {
    const some = ids.slice(start, start + IDS_PER_INSPECT);
    // A container that was removed since the listing shows in the events.
    const text = await docker.text(['inspect', '--type=container', '--', ...some], (refusal) => {
      if (!refusal.reason.includes('No such')) throw refusal;
    });
    containers.push(...docker.parse(text, z.array(containerSchema)));
  }
  return containers;
}

/** A bare word is a name or a service. Terms with the same key are alternatives, and all keys must match. */
export function matcherOf(selector: string): (name: string, labels: ContainerLabels) => boolean {
  const terms = (selector.match(/[^\s,]+/g) ?? []).map((term) => {
    const at = term.indexOf('=');
    return { key: term.slice(0, Math.max(0, at)), value: term.slice(at + 1) };
  });
  const groups = [...Map.groupBy(terms, ({ key }) => key)];
  return (name, labels) => {
    const service = labels?.[SERVICE_LABEL];
    const containerLabels = new Map([
      ['', [name, service]],
      ['name', [name]],
      ['service', [service]],
    ]);
    return groups.every(([key, all]) =>
      all.some(({ value }) => containerLabels.get(key)?.includes(value) || labels?.[key] === value),
    );
  };
}
