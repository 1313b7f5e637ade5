/**
 * A quick test of whether the numbers in a log line may need masking as secrets. A short number does not look
 * secret by itself, so it is masked only if the line has a *cue*, such as the word `pin`.
 */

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

/**
 * False if masking would leave these numbers of the line unchanged, and also any other short numbers in their
 * places. Far faster than masking.
 */
export function mayMaskNumbers(line: string, numbers: readonly string[]): boolean {
  return numbers.some(({ length }) => length > MAX_SHORT_CHARS) || CUE.test(line);
}
