/** The lab of a user's program before its lock is measured: only its servers are known. */
import { present } from "../../../base/assert.ts";
import { usualProgramOf } from "../../../labs/catalog.ts";
import { DEFAULT_PARAMS, LAB_SERVERS_MAX, type LabConfig, STEP_TIME, WARM_UP } from "../../../labs/config.ts";
import { guestEngineFor } from "../../../labs/own/installed.ts";
import { ADDRESS, type LabSource, type OwnServers, type Untested } from "../../../labs/own/source.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import { runAlone, valuesIn } from "./runs.ts";

export const withSource = (lab: LabConfig, changes: Partial<LabSource>): LabConfig => ({
  ...lab,
  source: { ...present(lab.source, "a source"), ...changes },
});

export function connectedLab(registry: SystemRegistry, text: string): LabConfig | Untested {
  const asked = guestEngineFor(text).read(text);
  if ("untested" in asked) return asked;
  let blank = blankLab(text, asked);
  const addresses = asked.system === "redis" ? valuesIn(runAlone(registry, blank, 0).events, ADDRESS) : [];
  if (asked.servers === undefined && addresses.length > 1) {
    if (addresses.length > LAB_SERVERS_MAX)
      return { untested: `The program connects to more than ${LAB_SERVERS_MAX} servers.`, line: 0 };
    blank = blankLab(text, { ...asked, servers: addresses.length, independent: true });
  }
  return withSource(blank, { addresses });
}

function blankLab(text: string, { system, servers, independent }: OwnServers): LabConfig {
  const onRedis = independent ? "own-redlock" : "own-redis";
  const id = system === "etcd" ? "own-etcd" : system === "postgres" ? "own-postgres" : onRedis;
  const { lock, variant, params } = usualProgramOf(id);
  return {
    system: id,
    variant,
    source: {
      text,
      runtime: guestEngineFor(text).runtime,
      holder: "unknown",
      hasFixedWork: true,
      addresses: [],
      isTerse: true,
    },
    lock: "lock",
    servers: servers ?? lock.servers,
    // A request without a token is always served, so the program decides what is fenced.
    resource: "counter",
    fenced: true,
    fencedReads: true,
    params: { ...DEFAULT_PARAMS, ...params },
    clients: [],
    stepTime: STEP_TIME,
    warmUp: WARM_UP,
  };
}
