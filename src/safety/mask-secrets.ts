import { findClientPasswords, findStatementSecrets } from './secrets/commands.ts';
import { findHttpSecrets } from './secrets/http.ts';
import { findNamedValues } from './secrets/named-values.ts';
import { findPrivateKeys } from './secrets/private-keys.ts';
import { redactSpans, type Span } from './secrets/span.ts';
import { findUserInfo } from './secrets/user-info.ts';
import { findVendorTokens } from './secrets/vendor-tokens.ts';

export { isSecretField, isSecretName } from './secrets/named-values.ts';

const FINDERS: readonly ((text: string) => Span[])[] = [
  findPrivateKeys,
  findUserInfo,
  findVendorTokens,
  findHttpSecrets,
  findNamedValues,
  findClientPasswords,
  findStatementSecrets,
];

/** A colour code, also with its escape character spelled out as JSON, shells and syslog do. */
const COLOUR = /(?:(?:\u001b|\\{1,4}(?:u001[bB]|x1[bB]|033|e)|#033|␛)\[|\u009b)[\d;:]{0,40}[mK]/g;

/** A mask changes the context of its neighbours, so masking is repeated until nothing changes. */
const MAX_PASSES = 6;

/**
 * Replaces passwords, tokens and private keys with `[REDACTED]` and keeps the key before them. Identifiers that an
 * investigation needs (trace ids, UUIDs, commit hashes, fencing tokens) stay. Colour codes are ignored: a text with a
 * secret is returned without them, any other text unchanged.
 *
 * Call it before a text is truncated or split, since most secrets are recognised by their context. It is linear in the
 * length of the text, and masking twice changes nothing.
 */
export function maskSecrets(text: string): string {
  const plain = text.replace(COLOUR, '');
  let masked = plain;
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    const spans: Span[] = [];
    for (const find of FINDERS) for (const span of find(masked)) spans.push(span);
    const next = spans.length === 0 ? masked : redactSpans(masked, spans);
    if (next === masked) break;
    masked = next;
  }
  return masked === plain ? text : masked;
}
