/**
 * The *service*: the part of the MCP server that runs tools, reads resources and keeps state between calls. It
 * takes and returns plain data, so that it can run in a worker thread.
 */

import { pathToFileURL } from 'node:url';
import type { KeptAnalysis } from '#analysis/diagnosis/memory/kept-analysis';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import { nearestName } from '#common/nearest-name';
import { inProject } from '#common/project-folders';
import { type AllowedFolders, allowedPaths, folderStatus, isAllowed } from '#common/safety/allowed-paths';
import { readOutput } from '#common/safety/output-file';
import { UserError } from '#common/user-error';
import { KeptTables } from '#telemetry/kept-tables';
import type { TableLoad } from '#telemetry/with-table';
import type { listResources } from '../resources/index.ts';
import { callTool, type ToolOutcome, withFolderErrors } from '../tools/call-tool.ts';
import type { ToolContext, ToolSpec } from '../tools/define-tool.ts';
import { toolsOf } from '../tools/index.ts';
import { log } from '../tools/logger.ts';
import { recallNormals } from '../tools/recall.ts';
import { runExperimentTool } from '../tools/run-experiment.ts';

/** The requests of a server that compute or need its state. Inputs and outputs are plain data. */
interface ServiceRequests {
  callTool: { input: { name: string; args: unknown }; output: ToolOutcome };
  listResources: { input: undefined; output: Awaited<ReturnType<typeof listResources>> };
  readResource: { input: { uri: string }; output: string };
  completeResource: { input: { template: string; typed: string }; output: string[] };
  completePrompt: { input: { argument: string; typed: string }; output: string[] };
}

export type RequestName = keyof ServiceRequests;
export type InputOf<Name extends RequestName> = ServiceRequests[Name]['input'];
export type OutputOf<Name extends RequestName> = ServiceRequests[Name]['output'];

/** The cancellation, progress, deadline and interim answer of one request. */
export type CallControl = Pick<ToolContext, 'signal' | 'onProgress' | 'deadlineMs' | 'offer'>;

/** Answers a server's requests, in this thread or in a worker. Independent of the MCP SDK. */
export interface Service {
  /** @throws UserError if the request cannot be answered. A tool's own failure is part of its outcome. */
  run<Name extends RequestName>(
    name: Name,
    input: InputOf<Name>,
    control: CallControl,
  ): Promise<OutputOf<Name>>;
}

type RequestHandlers = {
  [Name in RequestName]: (input: InputOf<Name>, control: CallControl) => Promise<OutputOf<Name>>;
};

/** A service that works in the calling thread and keeps its analyses. Resources are loaded on first use. */
export function createService(
  allowed: AllowedFolders,
  sources: NonNullable<ToolContext['sources']> = [],
  systems: NonNullable<ToolContext['systems']> = [],
): Service {
  const state = {
    analyses: createAnalysisStore<KeptAnalysis>(),
    tables: new KeptTables<TableLoad>(),
    recallNormals,
    isForModel: true,
    listedSigns: new Set<string>(),
  };
  const mayRead = isAllowed(allowedPaths(allowed));
  /** The paths of the files that this server wrote, by URI. No other file can be read as a resource. */
  const written = new Map<string, string>();
  const resources = (): Promise<typeof import('../resources/index.ts')> => import('../resources/index.ts');
  const contextOf = (control: CallControl, { baseFolder } = folderStatus(allowed)): ToolContext => ({
    ...state,
    ...control,
    sources,
    systems,
    mayRead,
    roots: allowed.folders.map(({ realPath }) => realPath),
    baseFolder: baseFolder ?? process.cwd(),
  });
  const handlers: RequestHandlers = {
    async callTool({ name, args }, control) {
      const folders = folderStatus(allowed);
      const context = contextOf(control, folders);
      const outcome = await callTool(
        withFolderErrors(toolNamed(name, systems.length > 0), folders),
        args,
        context,
      );
      const path = outcome.ok ? outcome.answer.written : undefined;
      if (path !== undefined) written.set(pathToFileURL(path).href, path);
      if (outcome.ok) return outcome;
      if (outcome.unexpected !== undefined && control.signal?.aborted !== true)
        await log('error', `${name} failed`, { err: outcome.unexpected });
      return { ok: false, message: outcome.message };
    },
    listResources: async (_, control) => (await resources()).listResources(contextOf(control)),
    async readResource({ uri }, control) {
      const path = written.get(uri);
      if (path === undefined) return (await resources()).readResource(uri, contextOf(control));
      const text = await readOutput(path);
      if (text === undefined)
        throw new UserError(`${uri} was edited or removed. Repeat the call that wrote it.`);
      return text;
    },
    completeResource: async ({ template, typed }, control) =>
      (await resources()).completeResource(template, typed, contextOf(control)),
    completePrompt: async ({ argument, typed }, control) =>
      (await resources()).completePrompt(argument, typed, contextOf(control)),
  };
  return {
    run: (name, input, control) => inProject(contextOf(control), () => handlers[name](input, control)),
  };
}

function toolNamed(name: string, hasSystems: boolean): ToolSpec {
  const tool = toolsOf(hasSystems).find((candidate) => candidate.name === name);
  if (tool !== undefined) return tool;
  if (name === runExperimentTool.name)
    throw new UserError(
      `This server has no ${name}, because its user named no system in DSDEBUG_SYSTEMS. With a shell, run dsdebug provoke.`,
    );
  const names = toolsOf(hasSystems).map((other) => other.name);
  const near = nearestName(name, names);
  throw new UserError(
    `There is no tool "${name.slice(0, 60)}"${near ? `; did you mean ${near}?` : '.'} Tools: ${names.join(', ')}.`,
  );
}
