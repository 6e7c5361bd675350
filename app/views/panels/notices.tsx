import { Suspense } from "react";
import { loadedStoryOf, problemsOf } from "../../playback/store/selectors.ts";
import { useWorld } from "../../playback/store/use.ts";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import css from "./panels.module.css";

const NoticeList = lazyPanel(() => import("./notice-list.tsx"));

/** Commands that were refused, with the reason; a long replay; and what went wrong outside the simulation. */
export function Notices() {
  const told = useWorld(loadedStoryOf);
  const problems = useWorld(problemsOf);
  return (
    <div className={css["notices"]}>
      <div role="status">
        <Suspense fallback={null}>{told === null ? null : <NoticeList shown={told} />}</Suspense>
      </div>
      <div role="alert">
        <Suspense fallback={null}>{problems.length === 0 ? null : <NoticeList shown={problems} />}</Suspense>
      </div>
    </div>
  );
}
