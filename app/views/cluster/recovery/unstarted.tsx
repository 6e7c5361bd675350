import { useText } from "../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { unstarted } from "./problems.ts";
import css from "./ways-out.module.css";

/** Offers to start a member that is in the configuration but not on the stage. */
export default function Unstarted() {
  const text = useText();
  const player = usePlayer();
  // While restored data directories exist, members should start from those instead of from empty disks.
  const id = useView((view) => ((view.etcd?.console?.folders.length ?? 0) > 0 ? undefined : unstarted(view)[0]));
  return id === undefined ? null : (
    <p className={css["beside"]}>
      {text("way.unstarted", { id })}{" "}
      <Button look="solid" onClick={() => void player.dispatch({ type: "spawn", process: id })}>
        {text("membership.spawn", { id })}
      </Button>
    </p>
  );
}
