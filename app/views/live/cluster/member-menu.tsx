import type { ReactNode } from "react";
import {
  type Command,
  isDown,
  type MembershipStep,
  nameOf,
  type ProcessId,
  usualQuality,
} from "../../../../engine/index.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { useText } from "../../../i18n/use-text.ts";
import { usePlayer, useView, useRunState } from "../../../playback/live/use.ts";
import {
  confPlaceOf,
  laneIds,
  leaderId,
  leaderOrPrimary,
  memberIds,
  roleOf,
  runsRaft,
} from "../../../shared/view/facts.ts";
import { MenuAt, type MenuEntry } from "../../../shared/ui/menu.tsx";
import { joins, SLOW_FSYNC, SLOW_LATENCY, slowDiskCommand, slowLinkCommands } from "../../../playback/store/slowing.ts";
import { useWhyEntry } from "../../why-button/why-button.tsx";
import { offersFor, targetIn } from "../../stage/faults.ts";
import { useMemberNamer } from "../process-name.tsx";
import { faultEntries } from "./fault-entries.ts";
import { ACTION_MESSAGES } from "./action-messages.ts";
import { TOOL_MESSAGES } from "./tool-messages.ts";

interface Props {
  readonly id: ProcessId;
  readonly x: number;
  readonly y: number;
  readonly width?: number;
  readonly byKey: boolean;
  readonly onClose: () => void;
  readonly onWrite: ((id: ProcessId) => void) | null;
  /** Takes the place of its name, and makes the menu a panel. */
  readonly about?: ReactNode;
  readonly more?: readonly MenuEntry[];
}

export function MemberMenu({ id, onWrite, more: own = [], ...menu }: Props) {
  const lang = useLang();
  const text = useText();
  const messages = useMessages(TOOL_MESSAGES);
  const actionMessages = useMessages(ACTION_MESSAGES);
  const player = usePlayer();
  const entry = useCommandEntry();
  const whyEntry = useWhyEntry(id);
  const name = useView((view) => nameOf(view, id));
  const target = targetIn(
    useView((view) => view),
    id,
  );
  const slowEntries = useSlowEntries(id);
  const down = isDown(target.liveness);
  const raftEntries = useRaftEntries(id, down);
  const hasRaft = useView(runsRaft);

  const faults = offersFor(target, "restart", "crash", "resume", "pause", "isolate", "reconnect");
  const entries = faultEntries(faults, player, lang).map((one): MenuEntry => ({ ...one, isMain: true }));
  if (down) entries.push(entry("wipe", text("command.wipe"), { type: "wipe", process: id }, { danger: true }));
  if (hasRaft) entries.push(...raftEntries);
  entries.push(...slowEntries);
  if (onWrite !== null)
    entries.push({
      id: "write",
      title: messages.write,
      separated: true,
      disabled: down,
      onSelect: () => onWrite(id),
    });

  return (
    <MenuAt
      {...menu}
      label={actionMessages.menuLabel(name)}
      title={name}
      entries={[...entries, ...own, whyEntry]}
      returnTo={document.querySelector<SVGElement>(`[data-member="${id}"]`)}
    />
  );
}

/** The menu of a server that offers none of Raft's actions. */
export function ServerMenu({ id, ...menu }: Omit<Props, "onWrite" | "more">) {
  const lang = useLang();
  const player = usePlayer();
  const view = useView((current) => current);
  const whyEntry = useWhyEntry(id);
  const slowLink = useSlowEntries(id).filter((one) => one.id === "link");
  const faults = offersFor(
    targetIn(view, id, laneIds(view)),
    "restart",
    "crash",
    "resume",
    "pause",
    "isolate",
    "reconnect",
  );
  const entries = faultEntries(faults, player, lang).map((one): MenuEntry => ({ ...one, isMain: true }));
  return (
    <MenuAt
      {...menu}
      label={ACTION_MESSAGES[lang].menuLabel(id)}
      title={id}
      entries={[...entries, ...slowLink, whyEntry]}
      returnTo={document.querySelector<SVGElement>(`[data-member="${id}"]`)}
    />
  );
}

function useCommandEntry(): (name: string, title: string, command: Command, more?: Partial<MenuEntry>) => MenuEntry {
  const player = usePlayer();
  return (name, title, command, more) => ({ id: name, title, onSelect: () => void player.dispatch(command), ...more });
}

/** The menu entries that only a member of a Raft cluster has: its timer, its membership and its snapshot. */
function useRaftEntries(id: ProcessId, down: boolean): MenuEntry[] {
  const text = useText();
  const messages = useMessages(TOOL_MESSAGES);
  const entry = useCommandEntry();
  const leader = useView(leaderId);
  const leads = useView(roleOf(id)) === "leader";
  const place = useView(confPlaceOf(id));
  const compacted = useView((view) => {
    const applied = view.members.get(id)?.applied ?? 0;
    return applied === 0 || (view.logs.get(id)?.firstIndex ?? 1) > applied;
  });

  const changeOf = (operation: MembershipStep["operation"]): Command => ({
    type: "membership",
    member: leader ?? id,
    transition: "auto",
    steps: [{ operation, id }],
  });
  /** Builds an entry for an action that needs a leader. A disabled entry gives the reason. */
  const leaderEntry = (
    name: string,
    title: string,
    command: Command,
    more: Partial<MenuEntry> = {},
    whys: readonly (string | null)[] = [],
  ): MenuEntry => {
    const why = whys.find((reason) => reason !== null) ?? (leader === null ? messages.noLeader : null);
    return entry(name, title, command, {
      ...more,
      ...(why !== null && { disabled: true, why }),
    });
  };

  const entries: MenuEntry[] = [];
  if (place !== "outside") {
    const votes = place === "voter" || place === "new";
    const role = leads ? messages.whyLeads : votes ? null : messages.whyNoVoter;
    const noTimer = down ? messages.whyDown : role;
    entries.push(
      entry(
        "time-out",
        text("command.time-out"),
        { type: "time-out", process: id },
        {
          separated: true,
          ...(noTimer !== null && { disabled: true, why: noTimer }),
        },
      ),
      leaderEntry("transfer", text("command.transfer"), { type: "transfer", to: id, from: leader ?? id }, {}, [
        leader === id ? messages.whyLeads : null,
        down ? messages.whyDown : null,
        votes ? null : messages.whyNoVoter,
      ]),
      ...(place === "learner" ? [leaderEntry("promote", messages.promote, changeOf("add-voter"))] : []),
      leaderEntry("remove", messages.remove, changeOf("remove"), { danger: true }),
    );
  }
  entries.push(
    entry(
      "snapshot",
      text("command.snapshot"),
      { type: "snapshot", process: id },
      {
        separated: true,
        disabled: down || compacted,
        ...(compacted && !down && { why: messages.whyCompacted }),
      },
    ),
  );
  if (place === "outside" || down)
    entries.push(entry("retire", text("command.retire"), { type: "retire", process: id }, { danger: true }));
  return entries;
}

/** The menu entries that slow or restore a member's disk and one link: the slow one, or else that to the leader. */
function useSlowEntries(id: ProcessId): MenuEntry[] {
  const messages = useMessages(TOOL_MESSAGES);
  const player = usePlayer();
  const disk = useRunState(({ spec }) => spec.config.disk);
  const network = useView((view) => view.network);
  const { disks, links } = useView(({ slow }) => slow);
  const titleOf = useMemberNamer("title");
  const primaryId = useView(leaderOrPrimary);
  const others = useView(memberIds).filter((member) => member !== id);
  const slowTo = others.find((member) => links.some((link) => joins(link, id, member)));
  const other = slowTo ?? others.find((member) => member === primaryId) ?? others[0];
  // A link between two distant sites may be slower than that already.
  const isFar = useView(
    (view) =>
      other !== undefined &&
      view.topology.sites.length > 1 &&
      usualQuality(view, { from: id, to: other }).latencyMin >= SLOW_LATENCY,
  );
  const entry = (name: string, title: string, ...commands: Command[]): MenuEntry => ({
    id: name,
    title,
    onSelect: () => {
      for (const command of commands) void player.dispatch(command);
    },
  });
  const ofDisk = disks.some((slow) => slow.id === id)
    ? entry("disk", messages.diskUsual, slowDiskCommand(null, id, disk))
    : entry("disk", messages.diskSlow, slowDiskCommand(SLOW_FSYNC, id, disk));
  if (other === undefined || (isFar && slowTo === undefined)) return [ofDisk];
  const link = { from: id, to: other };
  return [
    ofDisk,
    slowTo === undefined
      ? entry("link", messages.linkSlow(titleOf(other)), ...slowLinkCommands(SLOW_LATENCY, link, network))
      : entry("link", messages.linkUsual(titleOf(other)), ...slowLinkCommands(null, link, network)),
  ];
}
