import { useState } from "react";
import { majority, type ProcessId } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useText } from "../../i18n/use-text.ts";
import { usePlayer, useView } from "../../playback/live/use.ts";
import { leaderOrPrimary, memberIds } from "../../playback/store/selectors.ts";
import { type Sides, sidesOf } from "../../playback/store/sides.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { Select } from "../../shared/ui/select.tsx";
import { CLUSTER_MESSAGES } from "./messages.ts";
import css from "./stage.module.css";

/** Assigns each member to a side. It opens on the current partition, so that a second one builds on the first. */
export default function PartitionDialog({ onClose }: { readonly onClose: () => void }) {
  const text = useText();
  const messages = useMessages(CLUSTER_MESSAGES);
  const player = usePlayer();
  const members = useView(memberIds);
  const leader = useView(leaderOrPrimary);
  const current = useView(sidesOf);
  const [sides, setSides] = useState(() => (current.length > 0 ? current : leaderInMinority(leader, members)));
  const groups = sides.filter((side) => side.length > 0);
  const isValid = groups.length > 1;
  const options = [
    ...sides.map((_, i) => ({ value: String(i), text: messages.side(i + 1) })),
    ...(sides.length < members.length ? [{ value: String(sides.length), text: messages.newSide }] : []),
  ];
  const move = (id: ProcessId, to: number): void =>
    setSides(
      (to < sides.length ? sides : [...sides, []]).map((side: readonly ProcessId[], i) =>
        members.filter((member) => (member === id ? i === to : side.includes(member))),
      ),
    );
  return (
    <Dialog title={messages.partitionHeading} close={messages.close} onClose={onClose}>
      <p>{messages.partitionHelp}</p>
      <form
        className={css["sides"]}
        onSubmit={(event) => {
          event.preventDefault();
          if (!isValid) return;
          void player.dispatch({ type: "partition", groups });
          onClose();
        }}
      >
        <ul>
          {members.map((id) => (
            <li key={id}>
              <Select
                label={id === leader ? `${id} (${text("role.leader")})` : id}
                value={String(sides.findIndex((side) => side.includes(id)))}
                options={options}
                onChange={(side) => move(id, Number(side))}
              />
            </li>
          ))}
        </ul>
        <p role="status">{isValid ? messages.sides(groups.map((side) => side.join(" "))) : messages.oneSide}</p>
        <Button type="submit" look="solid" disabled={!isValid}>
          {messages.partitionApply}
        </Button>
      </form>
    </Dialog>
  );
}

/** The default puts the leader in the minority, which is the most common demonstration. */
function leaderInMinority(leader: ProcessId | null, members: readonly ProcessId[]): Sides {
  const first = leader ?? members[0];
  const others = members.filter((id) => id !== first);
  const rest = others.slice(Math.max(0, members.length - majority(members.length) - 1));
  return [members.filter((id) => !rest.includes(id)), rest];
}
