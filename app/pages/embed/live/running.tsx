/** A live run in an embed: the headline and the subject of its sandbox, without the controls beside them. */
import { showStack } from "../../../playback/live/stack.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { subjectOf } from "../../../playback/store/selectors.ts";
import { HasDrawers } from "../../../shared/ui/show-panel.ts";
import { lazyPanel } from "../../../views/boundary/lazy-panel.tsx";
import { OpenMenu } from "../../../views/live/cluster/open-menu.tsx";
import { Notices } from "../../../views/live/panels/notices.tsx";
import { ViewSwitch } from "../../../views/live/sandbox/view-switch.tsx";
import css from "./running.module.css";

const StoreSubject = lazyPanel(() => import("./store-subject.tsx"));
const LockSubject = lazyPanel(() => import("./lock-subject.tsx"));

export default function Running() {
  const player = usePlayer();
  return (
    <>
      <HasDrawers value={false}>
        <div className={css["running"]}>
          <ViewSwitch onChange={(isStack) => showStack(player, isStack)} />
          <Subject />
        </div>
      </HasDrawers>
      <OpenMenu />
      <Notices />
    </>
  );
}

function Subject() {
  const kind = useRunState(subjectOf);
  // Raft alone has the picture, once its run has opened.
  if (kind === "raft") return null;
  return <div className={css["column"]}>{kind === "etcd" ? <StoreSubject /> : <LockSubject />}</div>;
}
