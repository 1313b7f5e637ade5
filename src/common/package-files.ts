// This module is one folder below `src/` or `dist/`, bundled or not. It alone locates files relative to itself.

/** A file or folder of the package, by its path from the package's root. */
export function packageFile(path: string): URL {
  return new URL(`../../${path}`, import.meta.url);
}

/** A result of the build, by its path in `dist/`. In a run from source there is no file at this URL. */
export function builtFile(path: string): URL {
  return new URL(`../${path}`, import.meta.url);
}
