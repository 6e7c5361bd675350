/** The timeline of one run of the search: its faults, the sandbox's client lanes, and the file. */
import { clientName, type Micros } from "../../../engine/index.ts";
import type { LabFaultKind, LabTrialRun } from "../../../engine/lab-stories.ts";
import type { Lang } from "../../i18n/lang.ts";
import { clientLanes } from "../../views/lock/lanes.ts";
import { LOCK_MESSAGES } from "../../views/lock/messages.ts";
import type { TimelineBand, TimelineLane } from "../../views/stage/timeline/lane.ts";
import { secondsText } from "./describe.ts";
import { RUN_MESSAGES } from "./run-messages.ts";

const BAND_KINDS: Readonly<Record<LabFaultKind, TimelineBand["kind"]>> = {
  pause: "waits",
  crash: "down",
  partition: "waits",
  "lost-reply": "refused",
  "delayed-request": "waits",
  "leader-crash": "down",
  "clock-jump": "woken",
};

export function runLanes({ history, injected }: LabTrialRun, end: Micros, lang: Lang): readonly TimelineLane[] {
  const [messages, lock] = [RUN_MESSAGES[lang], LOCK_MESSAGES[lang]];
  const faultLanes = injected.map(({ fault: { kind, target, client, duration }, targets, at }): TimelineLane => {
    const who = target === "leader" ? targets.join(", ") : clientName(client);
    const label = `${who}: ${messages.bands[kind](secondsText(duration ?? 0))}`;
    const to = duration === null || kind === "clock-jump" ? end : at + duration;
    return { name: messages.fault, main: false, bands: [{ kind: BAND_KINDS[kind], from: at, to, label }] };
  });
  const writes = (history.resource?.writes ?? []).map(({ client, at, taken, lostUpdate }, i, all): TimelineBand => {
    const who = clientName(client);
    const label = taken
      ? lostUpdate
        ? `${who}: ${lock.staleWrite}`
        : messages.wrote(who)
      : `${who}: ${lock.refusedWrite}`;
    const kind = taken ? (lostUpdate ? "lost" : "written") : "refused";
    return { kind, from: at, to: Math.max(at + 1, all[i + 1]?.at ?? end), label };
  });
  return [
    ...faultLanes,
    ...clientLanes(history, end, lock, () => []),
    ...(writes.length > 0 ? [{ name: messages.file, main: false, bands: writes }] : []),
  ];
}
