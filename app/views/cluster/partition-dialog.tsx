import { useState } from "react";
import type { ProcessId } from "../../../engine/index.ts";
import { useText } from "../../i18n/use-text.ts";
import { usePlayer, useView } from "../../playback/live/use.ts";
import { majority } from "../../playback/store/conf.ts";
import { leaderId, memberIds, roleOf } from "../../playback/store/selectors.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { Check } from "../../shared/ui/field.tsx";
import css from "./stage.module.css";

/** A keyboard alternative to the lasso: tick members to partition them from the rest. */
export default function PartitionDialog({ onClose }: { readonly onClose: () => void }) {
  const text = useText();
  const player = usePlayer();
  const members = useView(memberIds);
  const leader = useView(leaderId);
  const [side, setSide] = useState<readonly ProcessId[]>(() => minorityWith(leader, members));
  const rest = members.filter((id) => !side.includes(id));
  const possible = side.length > 0 && rest.length > 0;
  return (
    <Dialog title={text("partition.heading")} close={text("app.close")} onClose={onClose}>
      <p>{text("partition.what")}</p>
      <form
        className={css["sides"]}
        onSubmit={(event) => {
          event.preventDefault();
          if (!possible) return;
          void player.dispatch({ type: "partition", groups: [side, rest] });
          onClose();
        }}
      >
        <fieldset>
          <legend>{text("partition.side")}</legend>
          {members.map((id) => (
            <Check
              key={id}
              label={<MemberLabel id={id} />}
              checked={side.includes(id)}
              onChange={(on) =>
                setSide(on ? members.filter((m) => m === id || side.includes(m)) : side.filter((m) => m !== id))
              }
            />
          ))}
        </fieldset>
        <p role="status">
          {possible
            ? text("stage.lasso", { inside: side.join(", "), outside: rest.join(", ") })
            : text("partition.one-side")}
        </p>
        <Button type="submit" look="solid" disabled={!possible}>
          {text("partition.apply")}
        </Button>
      </form>
    </Dialog>
  );
}

/** The default selection puts the leader in the minority, which is the most common demonstration. */
function minorityWith(leader: ProcessId | null, members: readonly ProcessId[]): readonly ProcessId[] {
  const first = leader ?? members[0];
  if (first === undefined) return [];
  const others = members.filter((id) => id !== first);
  const chosen = new Set([first, ...others.slice(0, members.length - majority(members.length) - 1)]);
  return members.filter((id) => chosen.has(id));
}

function MemberLabel({ id }: { readonly id: ProcessId }) {
  const text = useText();
  const role = useView(roleOf(id));
  return (
    <>
      {id} <small>{text(`role.${role}`)}</small>
    </>
  );
}
