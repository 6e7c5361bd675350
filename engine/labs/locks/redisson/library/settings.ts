/** Redisson's default settings, and the exceptions that its locks throw. */
import { type Micros, MS, SECOND } from "../../../../base/units.ts";

export const TIMEOUT: Micros = 3 * SECOND;
export const SUBSCRIPTION_TIMEOUT: Micros = 7_500 * MS;
export const SLAVES_SYNC_TIMEOUT: Micros = SECOND;
export const SCAN_INTERVAL: Micros = SECOND;
export const RETRY_ATTEMPTS = 4;
/** Redisson picks each delay at random from 1 to 2 s. */
export const RETRY_DELAY: Micros = 1_500 * MS;
export const RECONNECTION_DELAY: Micros = 500 * MS;

export const NOT_SYNCED = "RedisException: caused by NoSyncedSlavesException: None of slaves were synced";
export const NOT_OWNER = "IllegalMonitorStateException: attempt to unlock lock, not locked by current thread";
export const NO_RESPONSE = "RedisResponseTimeoutException: Redis server response timeout";
export const NOT_WRITTEN = "WriteRedisConnectionException: Unable to write command into connection";
export const NOT_SUBSCRIBED = "RedisTimeoutException: Unable to acquire subscription lock";

/** The time from one renewal to the next. */
export const watchdogPeriod = (ttl: Micros): Micros => Math.floor(ttl / 3);
