/** The errors with which the OTLP receiver refuses a request, and its limit on the size of a body. */

import { MIB } from '#common/quantity';

/** The limit on a body, as sent and unpacked. */
export const MAX_BODY_BYTES: number = 16 * MIB;

/** A request that is refused with an HTTP status, from which gRPC derives its own. */
export class Refusal extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export function tooLarge(what: string, limit = `${MAX_BODY_BYTES / MIB} MiB`): Refusal {
  return new Refusal(
    413,
    `${what} exceeds the limit of ${limit}. Send smaller batches (OTEL_BSP_MAX_EXPORT_BATCH_SIZE, OTEL_BLRP_MAX_EXPORT_BATCH_SIZE).`,
  );
}
