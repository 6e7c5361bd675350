/** What there is to try next, as things stand. */
import { useContext } from "react";
import { clientName, type Command } from "../../../../engine/index.ts";
import type { Localized } from "../../../../engine/replay.ts";
import { useBoth } from "../../../i18n/use-both.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../playback/store/mirror.ts";
import { leaderId } from "../../../playback/store/selectors.ts";
import { ShowPanel } from "../../../shared/ui/show-panel.ts";
import { processName } from "../note-line.tsx";
import { usePacedView } from "../use-paced-view.ts";
import css from "./scenes.module.css";

/** A command, or the panel in which it is done. */
type Offer = readonly [label: Localized, deed: Command | string];

export function NextActions() {
  const of = useBoth();
  const player = usePlayer();
  const show = useContext(ShowPanel);
  const view = usePacedView();
  const act = async (deed: Offer[1]): Promise<void> => {
    if (typeof deed === "string") show(deed);
    else if ((await player.dispatch(deed)) === null) player.play();
  };
  const offer = (one: Offer | null) =>
    one && (
      <button type="button" onClick={() => void act(one[1])}>
        {of(one[0])}
      </button>
    );
  return (
    <div className={css["part"]}>
      <h2>{of(["Your turn", "轮到你了"])}</h2>
      <div className={css["links"]}>
        {offer(use(view))}
        {offer(mending(view) ?? harm(view))}
      </div>
    </div>
  );
}

function use({ lab, etcd }: Mirror): Offer {
  if (lab !== null) return [["Try another lock", "换一种锁试试"], "setup"];
  return etcd === null ? [["Write a word", "写入一个词"], "write"] : [["Put a key", "写入一个键"], "console"];
}

function mending({ members, clients, cuts, lab }: Mirror): Offer | null {
  const still = [...clients.values(), ...members.values()].find(({ liveness }) => liveness !== "running");
  if (still === undefined)
    return cuts.size === 0 ? null : [["Bring them together again", "让它们重新连通"], { type: "heal" }];
  const name = processName(still.id, lab !== null);
  return [
    [`Bring ${name} back`, `让 ${name} 恢复`],
    { type: still.liveness === "paused" ? "resume" : "restart", process: still.id },
  ];
}

function harm(view: Mirror): Offer | null {
  const holder = view.lab?.clients.find(({ believes }) => believes)?.id;
  if (holder !== undefined)
    return [
      [`Pause ${clientName(holder)}, the holder`, `让持有者 ${clientName(holder)} 停顿`],
      { type: "pause", process: holder },
    ];
  const leader = leaderId(view);
  const others = view.memberIds.filter((id) => id !== leader);
  if (leader === null || others.length === 0) return null;
  return [["Cut the leader off", "隔离领导者"], { type: "partition", groups: [[leader], others] }];
}
