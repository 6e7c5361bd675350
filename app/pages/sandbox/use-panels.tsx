/** Adds the panels that all sandbox pages share. In each drawer they follow the page's own panels. */
import { useEffect, useRef } from "react";
import { useMessages } from "../../i18n/store.ts";
import { subjectOf } from "../../playback/store/selectors.ts";
import { runsRaft } from "../../shared/view/facts.ts";
import { usePlayer, useView, useRunState } from "../../playback/live/use.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { InvariantStatus } from "../../views/live/panels/invariant-status.tsx";
import { READABLE_MS, throttle } from "../../shared/ui/throttle.ts";
import { writeText } from "../../shared/ui/write-text.ts";
import { FRAME_MESSAGES } from "../../views/live/sandbox/messages.ts";
import { LIVE_MESSAGES } from "../../views/live/stack/frame/messages.ts";
import type { Panel } from "./panel-state.ts";
import css from "./drawer.module.css";

const ClusterPanel = lazyPanel(() => import("../../views/live/panels/cluster-panel.tsx"));
const EventsPanel = lazyPanel(() => import("../../views/live/panels/events-panel.tsx"));
const MessageList = lazyPanel(() => import("../../views/live/cluster/message-list.tsx"));
const NetworkPanel = lazyPanel(() => import("../../views/live/panels/network-panel.tsx"));
const RaftCode = lazyPanel(() => import("../../views/live/panels/raft/raft-code.tsx"));
const RuleCases = lazyPanel(() => import("../../views/live/panels/rule-cases.tsx"));
const InvariantsPanel = lazyPanel(() => import("../../views/live/panels/invariants-panel.tsx"));
const TimelinePanel = lazyPanel(() => import("./timeline-panel.tsx"));
const ScenesPanel = lazyPanel(() => import("../../views/live/panels/scenes/scenes-panel.tsx"));

/** These panels are hidden if the servers do not run Raft. */
const OF_RAFT = new Set(["rules", "raft"]);

export function usePanels(own: readonly Panel[]): readonly Panel[] {
  const frame = useMessages(FRAME_MESSAGES);
  const subject = useRunState(subjectOf);
  const { timeline } = useMessages(LIVE_MESSAGES);
  const raft = useView(runsRaft);
  const broken = useView(({ violation }) => violation !== null);
  const messages = (
    <>
      {frame.tabMessages} <FlightCount />
    </>
  );
  const panels: readonly Panel[] = [
    { id: "timeline", drawer: "details", title: timeline, content: <TimelinePanel /> },
    { id: "scenes", drawer: "details", title: frame.tabScenes, open: true, content: <ScenesPanel /> },
    ...own,
    { id: "cases", drawer: "details", title: frame.tabCases, content: <RuleCases /> },
    { id: "events", drawer: "details", title: frame.tabEvents, content: <EventsPanel /> },
    { id: "rules", drawer: "details", title: <InvariantStatus />, open: broken, content: <InvariantsPanel /> },
    { id: "messages", drawer: "details", title: messages, content: <MessageList /> },
    { id: "raft", drawer: "details", title: frame.tabRaft, content: <RaftCode /> },
    { id: "network", drawer: "settings", title: frame.tabNetwork, content: <NetworkPanel /> },
    {
      id: "cluster",
      drawer: "settings",
      title: frame.tabCluster,
      open: subject !== "labs",
      content: <ClusterPanel />,
    },
  ];
  return panels.filter(({ id }) => raft || !OF_RAFT.has(id));
}

/** The number of messages in flight. It bypasses React, because it changes with every message. */
function FlightCount() {
  const player = usePlayer();
  const shown = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    let last = "";
    const write = throttle(READABLE_MS, (count: number) => {
      const label = String(count);
      if (shown.current === null || label === last) return;
      last = label;
      writeText(shown.current, label);
    });
    const off = player.onFrame((view) => write.call(view.flights.size));
    return () => {
      off();
      write.cancel();
    };
  }, [player]);
  return <span ref={shown} className={css["count"]} />;
}
