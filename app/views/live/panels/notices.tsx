import { createContext, type ReactNode, use } from "react";
import { noticeOf } from "../../../playback/store/selectors.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import css from "./panels.module.css";

const NoticeList = lazyPanel(() => import("./notice-list.tsx"));

/** A notice that only the page can give, such as its offer to continue an earlier run. */
export const PageNotice = createContext<ReactNode>(null);

/** The live regions for refused commands, a long replay's progress, and problems outside the simulation. */
export function Notices() {
  const notice = useRunState(noticeOf);
  const problems = useRunState((state) => state.problems);
  return (
    <div className={css["notices"]}>
      <div role="status">
        {use(PageNotice)}
        {notice && !("text" in notice) ? <NoticeList shown={notice} /> : null}
      </div>
      <div role="alert">{problems.length === 0 ? null : <NoticeList shown={problems} />}</div>
    </div>
  );
}

/** It is read together with the whole picture, so it takes a row of its own and covers nothing. */
export function StagedRow() {
  const notice = useRunState(noticeOf);
  return (
    <div className={css["staged"]} aria-live="polite">
      {notice && "text" in notice ? <NoticeList shown={notice} /> : null}
    </div>
  );
}
