// The time scales of the diagnosis. Use one of these before adding a constant with a similar meaning.

/** Records this close are simultaneous: many logs have timestamps to the second. */
export const SAME_MOMENT_MS = 1_000;
/** The clocks of healthy nodes differ by at most this much. */
export const CLOCK_TOLERANCE_MS = 2_000;
/** A direct reaction follows within this time: a peer sees a closed socket, a process exits after a fatal error. */
export const REACTION_MS = 3_000;
/** Shorter gaps, outages and waits are part of normal operation. */
export const MIN_OUTAGE_MS = 5_000;
/** A problem that lasts this long is more than a blip. */
export const SUSTAINED_MS = 8_000;
/** A typical request or heartbeat timeout: a loss is logged up to this long after it happened. */
export const TIMEOUT_MS = 10_000;
/** A cluster settles within this time after a start, an election or a recovery. */
export const SETTLE_MS = 15_000;
/** A gap this long between errors separates two spells. */
export const QUIET_GAP_MS = 25_000;
/** The longest common connect or session timeout. */
export const LONG_TIMEOUT_MS = 35_000;
/** A process that is slow to start is ready after this long. */
export const SLOW_START_MS = 40_000;
/** The effects of a fault can appear up to this long after it. */
export const AFTERMATH_MS = 60_000;
/** Retry and restart backoff is rarely capped above this. */
export const MAX_BACKOFF_MS = 660_000;
