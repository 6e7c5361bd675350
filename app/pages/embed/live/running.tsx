/** A live run in an embed: the headline and the subject of its sandbox, without the controls beside them. */
import { useState } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { subjectOf } from "../../../playback/store/selectors.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { focusOnMount } from "../../../shared/ui/focus.ts";
import { HasDrawers, ShowPanel } from "../../../shared/ui/show-panel.ts";
import { lazyPanel } from "../../../views/boundary/lazy-panel.tsx";
import { OpenMenu } from "../../../views/cluster/open-menu.tsx";
import { Notices } from "../../../views/panels/notices.tsx";
import { FRAME_MESSAGES } from "../../../views/sandbox/messages.ts";
import { ClusterSubject } from "./cluster-subject.tsx";
import css from "./running.module.css";

const StoreSubject = lazyPanel(() => import("./store-subject.tsx"));
const LockSubject = lazyPanel(() => import("./lock-subject.tsx"));

export default function Running() {
  const messages = useMessages(FRAME_MESSAGES);
  const kind = useRunState(subjectOf);
  const [isExpanded, setExpanded] = useState(false);
  return (
    <ShowPanel value={(id) => id === "log" && setExpanded(true)}>
      <HasDrawers value={false}>
        <div className={css["running"]}>
          {kind === "raft" || isExpanded ? (
            <ClusterSubject
              back={
                kind === "raft" ? null : (
                  <Button ref={focusOnMount} onClick={() => setExpanded(false)}>
                    ← {messages.collapse[kind]}
                  </Button>
                )
              }
            />
          ) : (
            <div className={css["column"]}>{kind === "etcd" ? <StoreSubject /> : <LockSubject />}</div>
          )}
        </div>
      </HasDrawers>
      <OpenMenu />
      <Notices />
    </ShowPanel>
  );
}
