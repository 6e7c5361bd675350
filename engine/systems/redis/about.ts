/** Redis's metadata and options, for forms and links. */
import { RELEASES } from "./core/releases.ts";
import type { About } from "../contract/config.ts";

declare module "../contract/config.ts" {
  interface LabSetup {
    /** Whether a server fsyncs each write before it replies. */
    readonly durable?: boolean;
  }
}

export const ABOUT_REDIS = { name: "Redis", releases: RELEASES, switches: ["durable"] } as const satisfies About;
