/** The lock sandbox: a debugger beside the queue, the clients and the resource. */
import { consoleOf } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useText } from "../../i18n/use-text.ts";
import { useRunState } from "../../playback/live/use.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { LockHeadline } from "../../views/lock/headline.tsx";
import { Debugger } from "../../views/debugger/debugger.tsx";
import { lockLanes } from "../../views/lock/lanes.ts";
import { LOCK_MESSAGES } from "../../views/lock/messages.ts";
import { LockPicker } from "../../views/lock/picker.tsx";
import { LockStage } from "../../views/lock/stage.tsx";
import { Frame } from "./frame.tsx";
import css from "./frame.module.css";
import type { Panel } from "./panel-state.ts";

const HistoryPanel = lazyPanel(() => import("../../views/panels/lock/history-panel.tsx"));
const TerminalsPanel = lazyPanel(() => import("../../views/panels/lab/terminals-panel.tsx"));
const SetupPanel = lazyPanel(() => import("../../views/panels/lab/setup-panel.tsx"));
const ComparePanel = lazyPanel(() => import("../../views/panels/lab/compare-panel.tsx"));
const StoriesPanel = lazyPanel(() => import("../../views/panels/lab/stories-panel.tsx"));

export default function LabPage() {
  const text = useText();
  const messages = useMessages(LOCK_MESSAGES);
  const { lab } = useRunState((state) => state.spec).config;
  const tool = lab && consoleOf(lab);
  const panels: readonly Panel[] = [
    { id: "history", drawer: "details", title: messages.history, content: <HistoryPanel /> },
    ...(tool
      ? [{ id: "terminals", drawer: "details", title: tool.name, content: <TerminalsPanel tool={tool} /> } as const]
      : []),
    { id: "stories", drawer: "details", title: text("tab.stories"), content: <StoriesPanel /> },
    { id: "compare", drawer: "details", title: text("tab.compare"), content: <ComparePanel /> },
    { id: "setup", drawer: "settings", title: text("tab.setup"), open: true, content: <SetupPanel /> },
  ];
  const controls = (
    <>
      <div className={css["lockHead"]}>
        <LockHeadline />
        <LockPicker />
      </div>
      <Debugger />
    </>
  );
  return <Frame controls={controls} subject={<LockStage />} lanes={lockLanes} panels={panels} />;
}
