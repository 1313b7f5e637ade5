import { resolve } from 'node:path';
import { z } from 'zod';
import { UserError } from '../logs/user-error.ts';
import { storePlace } from '../store/store-path.ts';
import type { ToolSpec } from '../tools/define-tool.ts';
import { memoryCreateTool } from '../tools/memory-create.ts';
import { memoryDeleteTool } from '../tools/memory-delete.ts';
import { memoryGetTool } from '../tools/memory-get.ts';
import { memorySearchTool } from '../tools/memory-search.ts';
import { memoryStatsTool } from '../tools/memory-stats.ts';
import { memoryUpdateTool } from '../tools/memory-update.ts';
import { invoke, parseOptions } from './invoke.ts';
import type { Memory, OpenMemoryOptions } from './types.ts';

const openOptions = z.strictObject({ path: z.string().min(1).optional() });

/** Opens a debugging memory. The first write creates the file and its folder; until then the memory is empty. */
export async function openMemory(options?: OpenMemoryOptions): Promise<Memory> {
  const { path } = parseOptions(openOptions, options);
  const place = path === undefined ? await storePlace() : { path: resolve(path), isDefault: false };
  const { closeMemory, withMemoryAt } = await import('../memory/use-memory.ts');
  const running = new Set<Promise<unknown>>();
  let isClosed = false;

  const method =
    <Input extends z.ZodObject, Output extends z.ZodObject>(tool: ToolSpec<Input, Output>) =>
    async (args?: z.input<Input>): Promise<z.output<Output>> => {
      if (isClosed) throw new UserError(`The memory at ${place.path} is closed. Call openMemory again.`);
      const call = withMemoryAt(place, () => invoke(tool, args));
      running.add(call);
      return call.finally(() => running.delete(call));
    };

  return {
    path: place.path,
    create: method(memoryCreateTool),
    search: method(memorySearchTool),
    get: method(memoryGetTool),
    update: method(memoryUpdateTool),
    delete: method(memoryDeleteTool),
    stats: method(memoryStatsTool),
    async close() {
      isClosed = true;
      await Promise.allSettled(running);
      await closeMemory(place.path);
    },
  };
}
