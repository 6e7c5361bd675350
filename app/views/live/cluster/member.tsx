/** Connects a member's circle to a live run: its view model, its timer, and the click and menu that inject faults. */
import { type KeyboardEvent, memo, type MouseEvent, useEffect, useRef } from "react";
import { useShallow } from "zustand/react/shallow";
import { newMember, type ProcessId } from "../../../../engine/index.ts";
import { useLang } from "../../../i18n/store.ts";
import { onSlowFrame } from "../../../playback/live/slow-frames.ts";
import { usePlayer, useRunState, useView } from "../../../playback/live/use.ts";
import { isWaiting } from "../../../playback/store/selectors.ts";
import { clusterOf, livenessOf } from "../../../shared/view/facts.ts";
import { isMenuKey } from "../../../shared/ui/menu-key.ts";
import { MemberButton } from "../../stage/cluster/member.tsx";
import { memberModel, type MemberModel } from "../../stage/cluster/model.ts";
import { clickOn, faultLabel } from "../../stage/faults.ts";
import { useStoryStrings } from "../../stage/words/messages.ts";
import { interactionOf } from "./interaction.ts";
import { ACTION_MESSAGES } from "./action-messages.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";
import { loadMenu } from "./open-menu.tsx";

export const Member = memo(function Member({ id }: { readonly id: ProcessId }) {
  const lang = useLang();
  const messages = CLUSTER_MESSAGES[lang];
  const player = usePlayer();
  const member = useMemberModel(id);
  const panic = useView((view) => view.members.get(id)?.panic?.message);
  const isSlow = useView(({ slow }) => slow.disks.some((disk) => disk.id === id));
  const { name, command } = clickOn({ id, liveness: useView(livenessOf(id)) });
  const isBusy = useRunState(isWaiting(command));
  const openMenu = (event: MouseEvent | KeyboardEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    const { x, y, width, height } = event.currentTarget.getBoundingClientRect();
    // The context-menu key fires a mouse event without a position.
    const at =
      "clientX" in event && (event.clientX !== 0 || event.clientY !== 0)
        ? { x: event.clientX, y: event.clientY, byKey: false }
        : { x: x + width / 2, y: y + height / 2, byKey: true };
    interactionOf(player.runId).setState({ menu: { member: id, ...at } });
  };
  return (
    <MemberButton
      member={isSlow ? { ...member, note: messages.slowDisk } : member}
      data-slow={isSlow ? "" : undefined}
      timerRef={useTimer(id)}
      small
      title={panic ?? member.label}
      aria-description={ACTION_MESSAGES[lang].memberHint(faultLabel(name, lang))}
      aria-haspopup="menu"
      aria-busy={isBusy}
      onClick={() => void player.dispatch(command)}
      onFocus={() => void loadMenu()}
      onContextMenu={openMenu}
      onKeyDown={(event) => isMenuKey(event) && openMenu(event)}
    />
  );
});

function useMemberModel(id: ProcessId): MemberModel {
  const strings = useStoryStrings();
  return useView(
    useShallow((view) => {
      const cluster = clusterOf(view);
      return memberModel(
        cluster.members.find((member) => member.id === id) ?? newMember(id),
        cluster,
        strings,
        view.topology,
      );
    }),
  );
}

/** Draws the member's election timer outside React. */
function useTimer(id: ProcessId) {
  const player = usePlayer();
  const arc = useRef<SVGCircleElement>(null);
  useEffect(() => {
    return onSlowFrame(player, ({ members }, now) => {
      const timer = members.get(id)?.timer ?? null;
      const dashes = `${timer === null || timer.kind === "heartbeat" ? 0 : timerLeft(timer, now).toFixed(2)} 1`;
      if (arc.current?.getAttribute("stroke-dasharray") !== dashes)
        arc.current?.setAttribute("stroke-dasharray", dashes);
    });
  }, [player, id]);
  return arc;
}

export function timerLeft(timer: { readonly setAt: number; readonly firesAt: number }, now: number): number {
  const span = timer.firesAt - timer.setAt;
  return span <= 0 ? 0 : Math.min(1, Math.max(0, (timer.firesAt - now) / span));
}
