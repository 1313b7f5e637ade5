import { defineResource } from './define-resource.ts';
import { headOf, readInPackage } from './package-files.ts';

const PAGES: ReadonlyMap<string, string> = new Map([
  ['methodology', 'reference/methodology.md'],
  ['monitoring', 'reference/monitoring.md'],
  ['memory', 'reference/memory.md'],
  ['accuracy', 'docs/accuracy.md'],
]);

/** Released URIs whose subjects are sections of the accuracy page. They can be read, but are not listed. */
const ACCURACY_ALIASES: readonly string[] = ['calibration', 'unseen-systems', 'imperfect-logs'];

export const reference = defineResource({
  uri: 'dsdebug://reference/{name}',
  title: 'Methodology and monitoring',
  description: 'How to find a root cause in four steps; what to measure and when to alert.',
  listed: true,
  names: () => [...PAGES].map(([name, path]) => ({ name, ...headOf(readInPackage(path)) })),
  read: (name) => {
    const path = PAGES.get(ACCURACY_ALIASES.includes(name) ? 'accuracy' : name);
    return path === undefined ? undefined : readInPackage(path);
  },
});
