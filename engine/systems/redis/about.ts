/** Redis's metadata and options, for forms and links. */
import type { SystemInfo } from "../contract/config.ts";
import { RELEASES } from "./core/releases.ts";

declare module "../contract/config.ts" {
  interface LabSetup {
    /** Whether a server fsyncs each write before it replies. */
    readonly durable?: boolean;
  }
}

export const ABOUT_REDIS = {
  name: "Redis",
  releases: RELEASES,
  switches: ["durable"],
  hasPrimary: true,
  picture: { part: "redis", suitsAnyLock: false },
} as const satisfies SystemInfo;
