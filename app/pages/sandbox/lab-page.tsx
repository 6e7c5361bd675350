/** The lock sandbox, with panels for the lock's state, the clients' code, stories and setup. */
import { useMemo } from "react";
import { consoleOf } from "../../../engine/index.ts";
import { useText } from "../../i18n/use-text.ts";
import { useRunState } from "../../playback/live/use.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { Frame } from "./frame.tsx";
import type { Panel } from "./side.tsx";

const LockPanel = lazyPanel(() => import("../../views/panels/lock/lock-panel.tsx"));
const CodePanel = lazyPanel(() => import("../../views/panels/lab/code-panel.tsx"));
const TerminalsPanel = lazyPanel(() => import("../../views/panels/lab/terminals-panel.tsx"));
const SetupPanel = lazyPanel(() => import("../../views/panels/lab/setup-panel.tsx"));
const ComparePanel = lazyPanel(() => import("../../views/panels/lab/compare-panel.tsx"));
const StoriesPanel = lazyPanel(() => import("../../views/panels/lab/stories-panel.tsx"));

export default function LabPage() {
  const text = useText();
  const { lab } = useRunState((state) => state.spec).config;
  const tool = lab && consoleOf(lab);
  const panels = useMemo(
    (): readonly Panel[] => [
      { id: "lock", tab: "state", content: <LockPanel /> },
      ...(tool
        ? [{ id: "terminals", tab: "code", title: tool.name, content: <TerminalsPanel tool={tool} /> } as const]
        : []),
      { id: "code", tab: "code", content: <CodePanel /> },
      { id: "stories", tab: "story", title: text("tab.stories"), content: <StoriesPanel /> },
      {
        id: "compare",
        tab: "story",
        title: text("tab.compare"),
        content: <ComparePanel />,
      },
      { id: "setup", tab: "setup", title: text("tab.setup"), open: true, content: <SetupPanel /> },
    ],
    [text, tool],
  );
  return <Frame panels={panels} first="lock" />;
}
