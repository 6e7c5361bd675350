import type { ReactNode } from "react";
import { type Command, isDown, type MembershipStep, nameOf, type ProcessId } from "../../../../engine/index.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { useText } from "../../../i18n/use-text.ts";
import { usePlayer, useView, useRunState } from "../../../playback/live/use.ts";
import { confPlaceOf, laneIds, leaderId, roleOf, runsRaft } from "../../../shared/view/facts.ts";
import { MenuAt, type MenuEntry } from "../../../shared/ui/menu.tsx";
import { useWhyEntry } from "../../why-button/why-button.tsx";
import { offersFor, targetIn } from "../../stage/faults.ts";
import { slowDiskChoice, slowLinkChoices, stopChoices } from "./fault-choices.ts";
import { choiceEntries, faultEntries } from "./fault-entries.ts";
import { useFaultTiming } from "./fault-timing.tsx";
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
  /** Takes the place of its name. */
  readonly about?: ReactNode;
  readonly more?: readonly MenuEntry[];
}

export function MemberMenu({ id, onWrite, more: own = [], about, ...menu }: Props) {
  const lang = useLang();
  const text = useText();
  const messages = useMessages(TOOL_MESSAGES);
  const actionMessages = useMessages(ACTION_MESSAGES);
  const player = usePlayer();
  const entry = useCommandEntry();
  const whyEntry = useWhyEntry(id);
  const view = useView((current) => current);
  const disk = useRunState(({ spec }) => spec.config.disk);
  const name = nameOf(view, id);
  const target = targetIn(view, id);
  const [timing, header] = useFaultTiming(about ?? name);
  const context = { view, lang, timing };
  const down = isDown(target.liveness);
  const raftEntries = useRaftEntries(id, down);
  const hasRaft = useView(runsRaft);

  const faults = offersFor(target, "restart", "crash", "resume", "pause", "isolate", "reconnect");
  const entries = faultEntries(faults, player, lang, timing).map((one): MenuEntry => ({ ...one, isMain: true }));
  entries.push(...choiceEntries(stopChoices(context, id), player));
  if (down) entries.push(entry("wipe", text("command.wipe"), { type: "wipe", process: id }, { danger: true }));
  if (hasRaft) entries.push(...raftEntries);
  entries.push(...choiceEntries([slowDiskChoice(context, id, disk), ...slowLinkChoices(context, id)], player));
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
      about={header}
      entries={[...entries, ...own, whyEntry]}
      returnTo={document.querySelector<SVGElement>(`[data-member="${id}"]`)}
    />
  );
}

/** The menu of a server that offers none of Raft's actions. */
export function ServerMenu({ id, about, ...menu }: Omit<Props, "onWrite" | "more">) {
  const lang = useLang();
  const player = usePlayer();
  const view = useView((current) => current);
  const whyEntry = useWhyEntry(id);
  const [timing, header] = useFaultTiming(about ?? id);
  const slowLink = choiceEntries(slowLinkChoices({ view, lang, timing }, id), player);
  const faults = offersFor(
    targetIn(view, id, laneIds(view)),
    "restart",
    "crash",
    "resume",
    "pause",
    "isolate",
    "reconnect",
  );
  const entries = faultEntries(faults, player, lang, timing).map((one): MenuEntry => ({ ...one, isMain: true }));
  return (
    <MenuAt
      {...menu}
      label={ACTION_MESSAGES[lang].menuLabel(id)}
      title={id}
      about={header}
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
