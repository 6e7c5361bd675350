/** A lock's own view or the plain etcd view in an embed: its headline and its drawing, without what stands beside them. */
import { useRunState } from "../../../playback/live/use.ts";
import { subjectOf } from "../../../playback/store/selectors.ts";
import { lazyPanel } from "../../../views/boundary/lazy-panel.tsx";
import { OpenMenu } from "../../../views/live/cluster/open-menu.tsx";
import type { FrameProps } from "../../../views/live/stack/frame/headline-row.tsx";
import css from "./stage.module.css";

const StoreSubject = lazyPanel(() => import("./store-subject.tsx"));
const LockSubject = lazyPanel(() => import("./lock-subject.tsx"));

export default function PlainSubject(frame: FrameProps) {
  const kind = useRunState(subjectOf);
  return (
    <div className={css["column"]}>
      {kind === "etcd" && <StoreSubject {...frame} />}
      {kind === "labs" && <LockSubject {...frame} />}
      <OpenMenu />
    </div>
  );
}
