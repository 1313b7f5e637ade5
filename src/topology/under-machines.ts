import type { Stream } from './display-names.ts';
import { serverCalled } from './known-servers.ts';

/**
 * Names by stream key, where logs in the subfolders of a machine's folder go by that machine (`lb1/nginx/error.log`, `mq1/rabbit@mq1.log`): it is
 * one that has a log whose records call it as the folder does (`lb1/syslog`).
 */
export function underMachines(
  streams: readonly Stream[],
  names: ReadonlyMap<string, string>,
): Map<string, string> {
  const machines = streams.flatMap(({ key, source, rawNode }) => {
    const folders = source.split('/').slice(0, -1);
    const isOfMachine = rawNode !== undefined && folders.at(-1) === rawNode && names.get(key) === rawNode;
    return isOfMachine ? { folder: `${folders.join('/')}/`, name: rawNode } : [];
  });
  return new Map(
    streams.map(({ key, source, isSpokenFor }) => {
      const own = names.get(key) ?? key;
      const machine = machines.find(
        ({ folder, name }) =>
          source.startsWith(`${folder}${own}/`) ||
          (source.startsWith(folder) && (own.endsWith(`@${name}`) || serverCalled(own) !== undefined)),
      );
      return [key, machine === undefined || isSpokenFor ? own : machine.name];
    }),
  );
}
