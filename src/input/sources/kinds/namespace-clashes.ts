/** Notices pods of one name in several namespaces, whose records end up in one file. */
export class NamespaceClashes {
  readonly #namespaces = new Map<string, string>();
  /** Names the first clash. */
  readonly warnings: string[] = [];

  add(node: string, namespace: unknown): void {
    if (typeof namespace !== 'string' || namespace === '' || this.warnings.length > 0) return;
    const first = this.#namespaces.get(node);
    if (first === undefined) this.#namespaces.set(node, namespace);
    else if (first !== namespace)
      this.warnings.push(
        `The namespaces '${first}' and '${namespace}' both have a node '${node}', and their records are mixed in one file. Choose one namespace with "selector".`,
      );
  }
}
