/** Whether the clients of a finished run did their work. A lock is trivially safe if they do not. */
import type { Micros } from "../../../base/units.ts";
import { clientIds, type LabConfig, paramsOf } from "../../../labs/config.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { LabView } from "../../../trace/lab-view.ts";
import { contendersOf } from "./setups.ts";
import type { WorkDone } from "../lab-types.ts";

export function workIn(lab: LabConfig, { believed, held, resource }: LabView): WorkDone {
  const contenders = contendersOf(lab);
  const hasWorked = (client: ProcessId): boolean =>
    believed.some(({ client: holder, from, to }) => {
      const isInside = (one: { readonly client: ProcessId; readonly at: Micros }): boolean =>
        one.client === client && from <= one.at && one.at <= (to ?? Infinity);
      const write = resource?.writes.findLast((one) => isInside(one) && one.fate !== "refused");
      const read = resource?.counter?.reads.find((one) => isInside(one) && one.at <= (write?.at ?? 0));
      if (holder !== client || write === undefined || read === undefined) return false;
      // A user's program decides whether its work comes between the two. Anything else there is far shorter.
      const { work } = paramsOf(lab, clientIds(lab).indexOf(client));
      return lab.source === undefined || (!lab.source.hasFixedWork && write.at - read.at >= work / 2);
    });
  const turns = believed
    .filter(({ client }) => contenders.some((id) => id === client))
    .toSorted((a, b) => a.from - b.from);
  const waits = turns.map(({ client, from }, i) => {
    const arrived = lab.warmUp + (lab.clients[clientIds(lab).findIndex((id) => id === client)]?.startAt ?? 0);
    return from - Math.max(arrived, ...turns.slice(0, i).map(({ to }) => to ?? from));
  });
  return {
    skipped: contenders.filter((client) => !hasWorked(client)),
    blocked: contenders.filter((client) => turns.every((turn) => turn.client !== client)),
    isForced:
      turns.some(({ grantedAt }) => grantedAt === undefined) ||
      held.some(({ ending }) => ending === "deleted" || ending === "overwritten"),
    idle: Math.max(0, ...waits),
    ttl: Math.max(0, ...held.flatMap(({ leases = [] }) => leases.map(({ span }) => span ?? 0))),
  };
}
