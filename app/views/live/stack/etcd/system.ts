import type { EtcdView } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { namer } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { lockHeadlineWith } from "../../../picture/headline/lock-order.ts";
import { defaultMember, latestLeader, storeOf } from "../../../picture/systems/etcd/member-store.ts";
import { ETCD_PROGRAMS } from "../../../picture/systems/etcd/programs.ts";
import { etcdStack } from "../../../picture/systems/etcd/stack.ts";
import { STACK_MESSAGES } from "../../../picture/model/messages.ts";
import { describeEntry } from "../../raft/log-entries.ts";
import type { LiveSystem } from "../live-system.ts";
import type { LayerProps } from "../use-layers.ts";

export interface EtcdLayers extends LayerProps {
  readonly etcd: EtcdView;
}

export const LIVE_ETCD: LiveSystem = {
  stack: etcdStack,
  headline: lockHeadlineWith([]),
  programs: ETCD_PROGRAMS,
  loadDetails: () => import("./details.ts"),
  storeMenu: (view, { store }, lang) => ({
    options: memberOptions(view, lang),
    warning: storeOf(view, store.member).isIncomplete ? STACK_MESSAGES[lang].incomplete : undefined,
  }),
  describeCell: (view, { id, index }, cellId, language) =>
    [describeEntry(language, view, id, index), ...(view.etcd?.entries.get(cellId ?? "")?.keys ?? [])].join(" "),
  Popups: lazyPanel(() => import("./popups.tsx")),
};

/** The first option follows the default member, whichever that is. */
export function memberOptions(view: Mirror, lang: Lang): { value: string; text: string }[] {
  const messages = STACK_MESSAGES[lang];
  const [usual, name] = [defaultMember(view), namer(view, "title")];
  return [
    {
      value: "",
      text: (usual === latestLeader(view) ? messages.onLeader : messages.onNewest)(usual ? name(usual) : ""),
    },
    ...view.memberIds.map((value) => ({ value, text: messages.on(name(value)) })),
  ];
}
