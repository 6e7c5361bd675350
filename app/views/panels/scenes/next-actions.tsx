/** Suggests actions to try next, based on the run's state. */
import { useContext } from "react";
import { clientName, type Command } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../playback/store/mirror.ts";
import { leaderId } from "../../../playback/store/selectors.ts";
import { ShowPanel } from "../../../shared/ui/show-panel.ts";
import { processName } from "../note-line.tsx";
import { useThrottledView } from "../use-paced-view.ts";
import { MESSAGES, type SceneMessages } from "./messages.ts";
import css from "./scenes.module.css";

/** The action is a command, or the id of a panel to open. */
type Offer = readonly [label: string, action: Command | string];
type Labels = SceneMessages["next"];

export function NextActions() {
  const labels = useMessages(MESSAGES).next;
  const player = usePlayer();
  const show = useContext(ShowPanel);
  const view = useThrottledView();
  const act = async (action: Offer[1]): Promise<void> => {
    if (typeof action === "string") show(action);
    else if ((await player.dispatch(action)) === null) player.play();
  };
  const offer = (one: Offer | null) =>
    one && (
      <button type="button" onClick={() => void act(one[1])}>
        {one[0]}
      </button>
    );
  return (
    <div className={css["part"]}>
      <h2>{labels.heading}</h2>
      <div className={css["links"]}>
        {offer(request(view, labels))}
        {offer(repair(view, labels) ?? fault(view, labels))}
      </div>
    </div>
  );
}

function request({ lab, etcd }: Mirror, labels: Labels): Offer {
  if (lab !== null) return [labels.otherLock, "setup"];
  return etcd === null ? [labels.write, "write"] : [labels.put, "console"];
}

function repair({ members, clients, cuts, lab }: Mirror, labels: Labels): Offer | null {
  const still = [...clients.values(), ...members.values()].find(({ liveness }) => liveness !== "running");
  if (still === undefined) return cuts.size === 0 ? null : [labels.heal, { type: "heal" }];
  const name = processName(still.id, lab !== null);
  return [labels.bringBack(name), { type: still.liveness === "paused" ? "resume" : "restart", process: still.id }];
}

function fault(view: Mirror, labels: Labels): Offer | null {
  const holder = view.lab?.clients.find(({ believes }) => believes)?.id;
  if (holder !== undefined) return [labels.pauseHolder(clientName(holder)), { type: "pause", process: holder }];
  const leader = leaderId(view);
  const others = view.memberIds.filter((id) => id !== leader);
  if (leader === null || others.length === 0) return null;
  return [labels.isolateLeader, { type: "partition", groups: [[leader], others] }];
}
