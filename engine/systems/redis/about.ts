/** What forms and links know of Redis. */
import { RELEASES } from "./core/releases.ts";
import type { About } from "../contract/config.ts";

declare module "../contract/config.ts" {
  interface LabSetup {
    /** Whether a server puts each write on its disk before it answers. */
    readonly durable?: boolean;
  }
}

export const ABOUT_REDIS = { name: "Redis", releases: RELEASES, switches: ["durable"] } as const satisfies About;
