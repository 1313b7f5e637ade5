// A short number has no form of its own that marks it as a secret, so something else in its line must.

const CUE = new RegExp(
  [
    // Names, statements and manifests
    'pass|pw|secret|token|key|cred|cookie|otp|pin(?![a-z])|cvv|card|code|assertion|saml|dockerconfig',
    'otlp|identified|_user |apiVersion|Opaque',
    // Neither the word "authentication" nor a service named auth
    'auth(?!entica|(?<=":"auth)","(?!args))',
    // URLs, logins and the options of commands
    String.raw`\d[a-z\\"]{0,8}@|://|%[\da-f]{2}|(?:sig|signature|hmac)=|[\s"']-[a-z-]`,
    // The groups of a card number
    String.raw`(?<![\d.:])\d{4}[ -]\d{4}`,
    // Hidden characters and color codes, which may stand inside a name
    String.raw`[^ -~]|\\[^"]|#033`,
  ].join('|'),
  'i',
);
/** A longer number may be a card number or part of a token. */
const MAX_SHORT_CHARS = 8;

/** False if masking leaves these numbers of a line, and any other short ones in their places. Far faster than masking. */
export function mayMaskNumbers(line: string, numbers: readonly string[]): boolean {
  return numbers.some(({ length }) => length > MAX_SHORT_CHARS) || CUE.test(line);
}
