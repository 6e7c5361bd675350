/**
 * The example services of the etcd sandbox: a proxy that discovers three API servers. Links with `etcd.services` replay
 * these steps, so changing them changes the hash of recorded runs.
 */
import { MS } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { ServiceConfig, ServiceStep } from "./core/client/service.ts";

const TTL = 10;

function registration(n: number, keepAlive: boolean): ServiceStep[] {
  return [
    { do: "grant", ttl: TTL, keepAlive },
    { do: "register", key: `/services/api-${n}`, value: `10.0.0.1${n}:8080` },
  ];
}

/** By process id. */
export const SERVICES: Readonly<Record<string, Omit<ServiceConfig, "client">>> = {
  proxy: {
    startAfter: 0,
    watchedPrefix: "/services/",
    steps: [
      { do: "default", key: "/config/log-level", value: "info" },
      { do: "default", key: "/config/timeout", value: "5s" },
    ],
  },
  "api-1": { startAfter: 2_400 * MS, watchedPrefix: "/config/", steps: registration(1, true) },
  "api-2": { startAfter: 3_000 * MS, steps: registration(2, true) },
  // This service forgets to send keep-alives, so its two keys expire together without any fault.
  "api-3": {
    startAfter: 3_600 * MS,
    steps: [...registration(3, false), { do: "register", key: "/jobs/backup", value: "api-3" }],
  },
};

/** This service renews its lease and watches nothing, so its crash shows only what a lease is for. */
export const SERVICE_TO_CRASH = "api-2";

/** The process id of the steady writer. */
export const STEADY_WRITER = "writer" as ProcessId;
