/** Converts one frame of a lab's view to the samples that a replay stores. */
import type { Micros } from "../../base/units.ts";
import { type LabSystem, namesOf } from "../../labs/catalog.ts";
import { mainThreadOf, variableOf } from "../../labs/threads.ts";
import type { LabClientView, LabView, Standing } from "../../trace/lab-view.ts";
import type { ProgramSample } from "../lab-replay.ts";

/** The standings in which the servers list the client as the holder. */
const LISTED: readonly Standing[] = ["holder", "unaware", "releasing", "abandoned", "manual"];

/** What a client's card shows. A live run draws its cards from this too. */
export function sampleOf(client: LabClientView, lab: LabView, startsAt: Micros): ProgramSample {
  const { id, liveness, state, token, standing } = client;
  const own = lab.queue.filter((entry) => entry.client === id);
  const entry = (LISTED.includes(standing) ? undefined : own.find(({ remark }) => remark === undefined)) ?? own[0];
  const { expiresAt = null, span = null, order = null, watches: watched = null } = entry ?? {};
  const watches = watched === "*" ? "all" : (lab.queue.find(({ identity }) => identity === watched)?.client ?? null);
  const names = namesOf(lab.lab as LabSystem);
  const value =
    lab.goal === "version" || lab.goal === "counter" ? variableOf(client, names.variables.value) : undefined;
  const { step = null, waits } = mainThreadOf(client) ?? {};
  return {
    liveness,
    state,
    standing,
    token,
    step,
    place: LISTED.includes(standing)
      ? 0
      : entry === undefined || lab.goal === "version"
        ? null
        : Math.max(1, lab.queue.indexOf(entry)),
    lease: expiresAt === null || span === null ? null : { endsAt: expiresAt - startsAt, span },
    ...(value !== undefined && { value }),
    ...(order !== null && { order }),
    ...(watches !== null && { watches }),
    ...(step?.replace(/^\d+ /, "") === names.steps.write && { write: waits === "answer" ? "sent" : "ready" }),
  };
}
