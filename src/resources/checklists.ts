import { defineResource } from './define-resource.ts';
import { headOf, namesInPackage, readInPackage } from './package-files.ts';

const FOLDER = 'reference/checklists';

export const checklists = defineResource({
  uri: 'dsdebug://checklist/{name}',
  title: 'Checklists',
  description:
    'Steps for one type of failure: what to collect, how to diagnose it, how to fix it and verify the fix.',
  listed: true,
  names: () =>
    namesInPackage(FOLDER, '.md').map((name) => ({ name, ...headOf(readInPackage(`${FOLDER}/${name}.md`)) })),
  read: (name) =>
    namesInPackage(FOLDER, '.md').includes(name) ? readInPackage(`${FOLDER}/${name}.md`) : undefined,
});
