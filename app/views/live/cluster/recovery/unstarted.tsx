import { useMessages } from "../../../../i18n/store.ts";
import { usePlayer, useView } from "../../../../playback/live/use.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { useMemberNamer } from "../../process-name.tsx";
import { TOOL_MESSAGES } from "../tool-messages.ts";
import { RECOVERY_MESSAGES } from "./messages.ts";
import { unstarted } from "./problems.ts";
import css from "./ways-out.module.css";

/** Offers to start a member that is in the configuration but not on the stage. */
export default function Unstarted() {
  const messages = useMessages(RECOVERY_MESSAGES);
  const toolMessages = useMessages(TOOL_MESSAGES);
  const player = usePlayer();
  const name = useMemberNamer("title");
  // While restored data directories exist, members should start from those instead of from empty disks.
  const id = useView((view) => ((view.etcd?.console?.folders.length ?? 0) > 0 ? undefined : unstarted(view)[0]));
  return id === undefined ? null : (
    <p className={css["beside"]}>
      {messages.unstarted(name(id))}{" "}
      <Button look="solid" onClick={() => void player.dispatch({ type: "spawn", process: id })}>
        {toolMessages.spawn(name(id))}
      </Button>
    </p>
  );
}
