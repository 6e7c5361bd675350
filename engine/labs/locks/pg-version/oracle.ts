/** The oracle: there is no holder, only the counter's row. */
import { rowName } from "../../../systems/postgres/core/events.ts";
import type { LockLossReason, QueueEntry, Oracle } from "../../../systems/contract/oracle.ts";
import { ownerOf, PostgresOracle } from "../../../systems/postgres/oracle.ts";
import type { VersionedRow } from "../../../trace/lab-view.ts";
import type { LabConfig } from "../../config.ts";

class CounterOracle extends PostgresOracle {
  row(): VersionedRow {
    const [, value, version, writer] = this.primary.row ?? [];
    return { value: value ?? "0", version: Number(version) || 0, writer: ownerOf(writer ?? "") };
  }

  protected queueOn(): readonly QueueEntry[] {
    return [];
  }

  protected whyLost(): LockLossReason {
    return "overwritten";
  }
}

export const oracle = ({ lock }: LabConfig): Oracle => new CounterOracle(rowName("counters", lock));
