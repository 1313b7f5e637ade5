/**
 * Decides which OpenSearch indices a configured pattern such as `logs-*,-logs-audit` allows, so that a call cannot read
 * others.
 */

/** The data stream of a backing index. Other names are returned unchanged. */
export function streamOf(index: string): string {
  return index.startsWith('.ds-') ? index.slice(4).replace(/(?:-\d{4}\.\d\d\.\d\d)?-\d{6}$/, '') : index;
}

/** Whether a pattern covers a name or a narrower pattern, its exclusions aside. */
export function allows(pattern: string, name: string): boolean {
  // `*` does not reach hidden indices or other clusters, and the other characters are syntax.
  const kindOf = (text: string): string => `${text.startsWith('.')} ${text.includes(':')}`;
  if (!/^[^-_+,<\s/][^,\s/]*$/.test(name)) return false;
  const parts = pattern.split(',');
  return (
    parts.some((part) => kindOf(part) === kindOf(name) && fits(part, name)) &&
    !parts.some((part) => part.startsWith('-') && fits(part.slice(1), name))
  );
}

function fits(glob: string, name: string): boolean {
  const [first = '', ...middle] = glob.split('*');
  const last = middle.pop();
  if (last === undefined || !name.startsWith(first)) return name === glob;
  let end = first.length;
  for (const part of middle)
    end = name.includes(part, end) ? name.indexOf(part, end) + part.length : Infinity;
  return end + last.length <= name.length && name.endsWith(last);
}
