/** The bold part that opens a line or a list item. Asterisks further on belong to quoted text or to a glob. */
const OPENING_BOLD = /^\*\*(.+)\*\*$|(?<=^(?:- |\d{1,9}\. )?)\*\*([^*]+)\*\*/;

/** Markdown for a terminal: headings bold, severities in colour, quoted lines dim. Honours NO_COLOR by its caller. */
export async function colourMarkdown(text: string): Promise<string> {
  const { default: picocolors } = await import('picocolors');
  const { bold, cyan, dim, red, yellow } = picocolors.createColors(true);
  let openFence: string | undefined;
  return text
    .split('\n')
    .map((line) => {
      if (openFence !== undefined) {
        if (line === openFence) openFence = undefined;
        return line;
      }
      openFence = /^(`{3,})\w*$/.exec(line)?.[1];
      if (line.startsWith('#')) return bold(cyan(line.replace(/^#+ /, '')));
      if (line.startsWith('- `')) return dim(line);
      return line
        .replace(OPENING_BOLD, (_, whole: string | undefined, part: string | undefined) =>
          bold(whole ?? part),
        )
        .replace(/\b(critical|high)\b/, (word) => red(word))
        .replace(/\b(medium)\b/, (word) => yellow(word));
    })
    .join('\n');
}
