/** Writes words for a POSIX shell, or on Windows for PowerShell. */

const PLAIN = /^[\w./:,@%+-][\w./:,@%+=-]*$/;
/** PowerShell splits a word at a comma, and an option at a dot or colon. It keeps a bare `--` for itself. */
const PLAIN_ON_WINDOWS = /^(?:[\w./][\w./:@+=-]*|--?\w[\w-]*|-)$/;
/** What PowerShell, `cmd.exe` or Git Bash would act on within double quotes. */
const ACTIVE_IN_DOUBLE_QUOTES = /["\u201c-\u201e$`%!\r\n]|\\$/;
/** PowerShell takes typographic quotes for plain ones. */
const SINGLE_QUOTE = /['\u2018-\u201b]/g;

/** On Windows, the result also suits `cmd.exe` unless it is in single quotes. */
export function quoteFor(platform: NodeJS.Platform, word: string): string {
  if (platform !== 'win32') return PLAIN.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
  if (PLAIN_ON_WINDOWS.test(word)) return word;
  return ACTIVE_IN_DOUBLE_QUOTES.test(word) ? powerShellText(word) : `"${word}"`;
}

/** The command that sets a variable for the programs that the shell starts. */
export function assignmentFor(platform: NodeJS.Platform, name: string, value: string): string {
  return platform === 'win32'
    ? `$env:${name} = ${powerShellText(value)}`
    : `export ${name}=${quoteFor(platform, value)}`;
}

/** The command that adds words to a variable of the environment, without showing what it holds. */
export function additionFor(platform: NodeJS.Platform, name: string, words: string): string {
  return platform === 'win32'
    ? `$env:${name} += ${powerShellText(` ${words}`)}`
    : `export ${name}="$${name} "${quoteFor(platform, words)}`;
}

function powerShellText(text: string): string {
  return `'${text.replace(SINGLE_QUOTE, '$&$&')}'`;
}
