/** The oracle: there is no holder, only the counter's value and version. */
import type { QueueEntry, Oracle } from "../../../systems/contract/oracle.ts";
import { EtcdOracle } from "../../../systems/etcd/oracle.ts";
import type { VersionedRow } from "../../../trace/lab-view.ts";
import type { LabConfig } from "../../config.ts";

class CounterOracle extends EtcdOracle {
  override queue(): readonly QueueEntry[] {
    return [];
  }

  row(): VersionedRow {
    const { value = "0", modified = 0, writer = null } = this.key() ?? {};
    return { value, version: modified, writer };
  }
}

export const oracle = (config: LabConfig): Oracle => new CounterOracle(config.lock, "key");
