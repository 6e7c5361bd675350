/** Discovery through Redis Sentinel is not simulated. A client that asks for it reaches the primary as `sentinel/NAME`. */
export const SENTINEL_PREFIX = "sentinel/";

export const usesSentinel = (addresses: readonly string[]): boolean =>
  addresses.some((one) => one.startsWith(SENTINEL_PREFIX));
