/** etcd's legend, and the panel of one of its members. */
import type { RunConfig } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { PICTURE_MESSAGES } from "../../../picture/scene/messages.ts";
import { protectedResource } from "../../../picture/scene/resource.ts";
import type { Scene } from "../../../picture/scene.ts";
import { MemberMenu } from "../../cluster/member-menu.tsx";
import { DETAIL_MESSAGES } from "../frame/detail-messages.ts";
import type { LegendGroup } from "../legend/legend.tsx";
import { LEGEND_MESSAGES, type LegendLine } from "../legend/messages.ts";
import { MemberFacts } from "../frame/member-facts.tsx";
import { TOOL_MESSAGES } from "../../cluster/tool-messages.ts";
import { type PopupProps, Popups, type ServerMenuProps } from "../frame/popups.tsx";

const when = (applies: boolean, ...lines: LegendLine[]): LegendLine[] => (applies ? lines : []);

/** A user's program chooses its own watches, writes and tokens, so the legend says nothing about those. */
function linesOf(
  { view, store }: Scene,
  { lab, etcd }: RunConfig,
): readonly (readonly [keyof typeof LEGEND_MESSAGES.en.groups, LegendLine[]])[] {
  const isLock = store.form !== "list";
  const isBuiltIn = isLock && lab?.source === undefined;
  const clients: LegendLine[] = [
    ...when(isBuiltIn && protectedResource(view)?.counter !== undefined, "counter"),
    ...when(isLock, "padlock"),
    ...when(isBuiltIn && store.form === "queue", "queue"),
    "lease",
    "deleted",
    ...when(isLock, "orphan"),
    "wire",
    "broken",
  ];
  const time: LegendLine[] = [
    "trail",
    ...when(isLock, "holds"),
    ...when(lab === undefined, "leases"),
    "leads",
    "stale",
    "index",
    ...when(isBuiltIn && lab?.system !== "kube-lease", "token"),
  ];
  return [
    ["services", when(Boolean(etcd?.services), "proxy", "servers", "forgetful")],
    ["clients", clients],
    ["raft", ["leader", "ring", "heartbeat", "message", "term", "dashed", "commit", "outcome"]],
    ["time", time],
  ];
}

export default function EtcdPopups(props: PopupProps) {
  const messages = useMessages(LEGEND_MESSAGES);
  const config = useRunState(({ spec }) => spec.config);
  const legend = linesOf(props.scene, config).flatMap(([group, lines]): LegendGroup | [] =>
    lines.length === 0
      ? []
      : { title: messages.groups[group], lines: lines.map((line) => [line, messages.lines[line]]) },
  );
  return <Popups {...props} legend={legend} ServerMenu={MemberPanel} />;
}

function MemberPanel({ scene, id, ...place }: ServerMenuProps) {
  const player = usePlayer();
  const { viewStore } = useMessages(TOOL_MESSAGES);
  const more = [{ id: "store", title: viewStore, onSelect: () => focusOn(player, { member: id }) }];
  const { lang } = scene.language;
  const revision = scene.view.etcd?.members.get(id)?.revision;
  const state = [
    DETAIL_MESSAGES[lang].panel.storeAt,
    revision && PICTURE_MESSAGES[lang].shortRevision(revision),
  ] as const;
  return <MemberMenu id={id} {...place} onWrite={null} about={<MemberFacts {...{ scene, id, state }} />} more={more} />;
}
