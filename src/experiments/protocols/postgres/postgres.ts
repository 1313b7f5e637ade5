/**
 * Creates the two parsers of PostgreSQL's protocol 3. `isUnderway` is for a connection whose login was not seen.
 * pg-protocol is not used: it reads only the server's side, keeps whole messages and gives no offsets.
 */

import type { Protocol } from '../input.ts';
import { readClient } from './client.ts';
import { readServer } from './server.ts';
import { Session } from './session.ts';

export function postgres(isUnderway = false): Protocol {
  const session = new Session();
  return {
    client: (input) => readClient(input, session, isUnderway),
    server: (input) => readServer(input, session),
  };
}
