import { expect, it } from 'vitest';
import { AttributeTable, isOutcome } from '#telemetry/requests/attributes';

const roleOf = (name: string) => new AttributeTable().intern(name, 512)?.role;

it.each(['bytes', 'body_bytes_sent', 'http.response.body.size', 'res.contentLength'])(
  'takes %s for an outcome',
  (name) => expect(isOutcome({ role: roleOf(name) })).toBe(true),
);

it.each(['bytes_received', 'http.request.body.size', 'reseller.id', 'features.beta'])(
  'takes %s for a part of the request',
  (name) => expect(roleOf(name)).toBe('request'),
);
