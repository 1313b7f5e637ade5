/** A member's id as software makes it up: a long run of hexadecimal digits, or a UUID. */
export const OPAQUE_IDS = /(?<![\w.-])[0-9a-f]{8}[0-9a-f-]{4,56}(?![\w-])/g;

/** Whether a name is such an id and nothing else. */
export function isOpaqueId(name: string): boolean {
  return name.match(OPAQUE_IDS)?.[0] === name;
}
