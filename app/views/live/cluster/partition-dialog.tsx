import { useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { useText } from "../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { laneIds, leaderOrPrimary, namer, runsRaft } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { STORY_MESSAGES } from "../../stage/words/messages.ts";
import { nameList } from "../process-name.tsx";
import { CLUSTER_MESSAGES } from "./messages.ts";
import { clientsOf, groupsOf, initialSides, partitionCommands, sideOptions, sidesAfterMove } from "./partition-form.ts";
import css from "./stage.module.css";

/** Assigns members and clients to sides. It opens on the current partition, so that a second one builds on it. */
export default function PartitionDialog({ onClose }: { readonly onClose: () => void }) {
  const text = useText();
  const lang = useLang();
  const messages = useMessages(CLUSTER_MESSAGES);
  const player = usePlayer();
  const members = useView(useShallow(laneIds));
  const leader = useView(leaderOrPrimary);
  const [{ view }] = useState(() => readRunState(player.runId));
  const clients = clientsOf(view);
  const nameOf = namer(view, "title");
  const [sides, setSides] = useState(() => initialSides(view));
  const form = { members, clients, sides };
  const groups = groupsOf(sides);
  return (
    <Dialog title={messages.partitionHeading} close={messages.close} onClose={onClose}>
      <p>{messages.partitionHelp}</p>
      <form
        className={css["sides"]}
        onSubmit={(event) => {
          event.preventDefault();
          if (groups === null) return;
          for (const command of partitionCommands(form, groups, view.cuts)) void player.dispatch(command);
          onClose();
        }}
      >
        <ul>
          {[...members, ...clients].map((id) => (
            <li key={id}>
              <Select
                label={
                  id === leader
                    ? `${nameOf(id)} (${runsRaft(view) ? text("role.leader") : STORY_MESSAGES[lang].roles.primary})`
                    : nameOf(id)
                }
                value={String(sides.findIndex((side) => side.includes(id)))}
                options={sideOptions(form, id, lang)}
                onChange={(side) => setSides(sidesAfterMove(form, id, Number(side)))}
              />
            </li>
          ))}
        </ul>
        <p role="status">
          {groups ? messages.sides(groups.map((side) => nameList(view, side, "title"))) : messages.oneSide}
        </p>
        <Button type="submit" look="solid" disabled={groups === null}>
          {messages.partitionApply}
        </Button>
      </form>
    </Dialog>
  );
}
