/** The Raft page's legend, and the panel of one of its members. */
import { use } from "react";
import { defineMessages } from "../../../../i18n/messages.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useRunId } from "../../../../playback/live/use.ts";
import { HasDrawers, ShowPanel } from "../../../../shared/ui/show-panel.ts";
import { RAFT_MESSAGES } from "../../../stage/raft/messages.ts";
import { interactionOf } from "../../cluster/interaction.ts";
import { MemberMenu } from "../../cluster/member-menu.tsx";
import type { LegendGroup } from "../legend/legend.tsx";
import { LEGEND_MESSAGES, type LegendLine } from "../legend/messages.ts";
import { MemberFacts } from "../frame/member-facts.tsx";
import { type PopupProps, Popups, type ServerMenuProps } from "../frame/popups.tsx";

const MESSAGES = defineMessages({
  en: {
    logs: "The logs",
    colour: "Each entry has its term above its value. A no-op is the empty entry with which a leader begins its term.",
    commit:
      "The bar is the member’s commitIndex. It applies the entries before the bar, and each write replaces its value.",
    index:
      "For each follower, the leader keeps the last entry known to match (matchIndex), and the next to send (nextIndex).",
    sides:
      "In a partition, the members of one side share a band. A side without a quorum is red, and its logs are hatched.",
  },
  zh: {
    logs: "日志",
    colour: "每个条目的上方是任期，下方是值。空条目是领导者上任时追加的第一个条目。",
    commit: "竖线是这个成员的 commitIndex。它应用竖线之前的条目，每次写入都会替换它的值。",
    index: "领导者为每个跟随者记录已知一致的最后一个条目（matchIndex），以及下一个要发送的条目（nextIndex）。",
    sides: "分区时，同一侧的成员由一条色带相连。没有多数派的一侧是红色的，它们的日志带有斜线。",
  },
});

export default function RegisterPopups(props: PopupProps) {
  const { groups, lines } = useMessages(LEGEND_MESSAGES);
  const own = useMessages(MESSAGES);
  const shared = (...names: LegendLine[]): LegendGroup["lines"] => names.map((name) => [name, lines[name]]);
  const legend: LegendGroup[] = [
    { title: groups.raft, lines: [...shared("leader", "ring", "heartbeat", "message", "wire"), ["sides", own.sides]] },
    {
      title: own.logs,
      lines: [["colour", own.colour], ...shared("dashed"), ["commit", own.commit], ["index", own.index]],
    },
    { title: groups.time, lines: shared("trail", "leads") },
  ];
  return <Popups {...props} legend={legend} ServerMenu={MemberPanel} />;
}

function MemberPanel({ scene, id, ...place }: ServerMenuProps) {
  const showPanel = use(ShowPanel);
  const interaction = interactionOf(useRunId());
  const state = [useMessages(RAFT_MESSAGES).logColumnValue, scene.view.members.get(id)?.value] as const;
  const write = (): void => {
    interaction.setState(({ writeFocusCount }) => ({ writeThrough: id, writeFocusCount: writeFocusCount + 1 }));
    showPanel("write");
  };
  return (
    <MemberMenu
      id={id}
      {...place}
      onWrite={use(HasDrawers) ? write : null}
      about={<MemberFacts {...{ scene, id, state }} />}
    />
  );
}
