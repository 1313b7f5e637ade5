/**
 * Lists, reads and completes the server's MCP *resources*: Markdown documents with a `dsdebug://` URI. A *provider*
 * serves the resources under one URI or URI template.
 */

import { nearestName } from '#common/nearest-name';
import { sanitize, sanitizeLines } from '#common/safety/safe-output';
import { UserError } from '#common/user-error';
import { RESOURCES, type ResourceContext, type ResourceProvider } from './providers.ts';

interface ResourceListing {
  name: string;
  title: string;
  description: string;
  mimeType: string;
}

/** The entries of `resources/list`. */
export async function listResources(
  context: ResourceContext,
): Promise<(ResourceListing & { uri: string })[]> {
  const groups = await Promise.all(
    RESOURCES.filter(({ listed }) => listed).map(async (provider) =>
      (await provider.names(context)).map(({ name, title, description }) => ({
        uri: resourceUri(provider, name),
        name: name === '' ? 'patterns' : name,
        title,
        description,
        mimeType: 'text/markdown',
      })),
    ),
  );
  return sanitize(groups.flat());
}

/** The entries of `resources/templates/list`. */
export function listTemplates(): (ResourceListing & { uriTemplate: string })[] {
  return RESOURCES.flatMap((provider) => {
    const variable = templateVariable(provider);
    if (variable === undefined) return [];
    const { uri, title, description } = provider;
    return [
      {
        uriTemplate: uri,
        name: title.toLowerCase().replaceAll(' ', '-'),
        title,
        description,
        mimeType: 'text/markdown',
      },
    ];
  });
}

const VARIABLE = /\{(\w+)\}$/;
/** MCP allows at most 100 values in a completion. */
const MAX_COMPLETIONS = 100;

/** The variable in a provider's URI template; undefined for a fixed URI. */
function templateVariable(provider: ResourceProvider): string | undefined {
  return VARIABLE.exec(provider.uri)?.[1];
}

function resourceUri(provider: ResourceProvider, name: string): string {
  return provider.uri.replace(VARIABLE, () => encodeURIComponent(name));
}

/** Reads and sanitizes a resource. Throws a `UserError` that suggests the nearest known URI. */
export async function readResource(uri: string, context: ResourceContext): Promise<string> {
  for (const provider of RESOURCES) {
    const name = parseName(provider, uri);
    const text = name === undefined ? undefined : await provider.read(name, context);
    if (text !== undefined) return sanitizeLines(text);
  }
  const known = await Promise.all(
    RESOURCES.map(async (provider) =>
      (await provider.names(context)).map(({ name }) => resourceUri(provider, name)),
    ),
  );
  const near = nearestName(uri, known.flat());
  throw new UserError(
    `there is no resource ${uri.slice(0, 120)}${near ? `; did you mean ${near}?` : ''} URIs: ${RESOURCES.map((provider) => provider.uri).join(', ')}`,
  );
}

/** Completes a template variable: resources whose name or title contains `typed`, prefix matches first. */
export async function completeResource(
  template: string,
  typed: string,
  context: ResourceContext,
): Promise<string[]> {
  const provider = RESOURCES.find(({ uri }) => uri === template);
  const part = typed.toLowerCase();
  const found = (await provider?.names(context, typed)) ?? [];
  return found
    .filter(({ name, title }) => name.includes(part) || title.toLowerCase().includes(part))
    .map(({ name }) => name)
    .sort((a, b) => Number(b.startsWith(part)) - Number(a.startsWith(part)))
    .slice(0, MAX_COMPLETIONS);
}

/** Completes a prompt argument. Only `analysis_id` has known values. */
export async function completePrompt(
  argument: string,
  typed: string,
  context: ResourceContext,
): Promise<string[]> {
  return argument === 'analysis_id' ? completeResource('dsdebug://analysis/{id}', typed, context) : [];
}

function parseName(provider: ResourceProvider, uri: string): string | undefined {
  if (templateVariable(provider) === undefined) return uri === provider.uri ? '' : undefined;
  const start = provider.uri.replace(VARIABLE, '');
  if (!uri.startsWith(start)) return undefined;
  try {
    return decodeURIComponent(uri.slice(start.length));
  } catch {
    return undefined;
  }
}
