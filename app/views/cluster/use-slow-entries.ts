import type { Command, ProcessId } from "../../../engine/index.ts";
import { useText } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { leaderOrPrimary } from "../../playback/store/leader.ts";
import { memberIds, network as networkOf } from "../../playback/store/selectors.ts";
import { slowDiskCommand, joins, slowLinkCommands, SLOW_FSYNC, SLOW_LATENCY } from "../../playback/store/slowing.ts";
import { useView, useWorld } from "../../playback/store/use.ts";
import type { MenuEntry } from "../../shared/ui/menu.tsx";

/**
 * The menu entries that slow down or restore a member's disk and one link: the slow one, or else that to the leader.
 */
export function useSlowEntries(id: ProcessId): MenuEntry[] {
  const text = useText();
  const player = usePlayer();
  const disk = useWorld(({ spec }) => spec.config.disk);
  const network = useView(networkOf);
  const { disks, links } = useView(({ slow }) => slow);
  const primaryId = useView(leaderOrPrimary);
  const others = useView(memberIds).filter((member) => member !== id);
  const slowTo = others.find((member) => links.some((link) => joins(link, id, member)));
  const other = slowTo ?? others.find((member) => member === primaryId) ?? others[0];
  const entry = (name: string, title: string, ...commands: Command[]): MenuEntry => ({
    id: name,
    title,
    onSelect: () => {
      for (const command of commands) void player.dispatch(command);
    },
  });
  const ofDisk = disks.some((slow) => slow.id === id)
    ? entry("disk", text("member.menu.disk-usual"), slowDiskCommand(null, id, disk))
    : entry("disk", text("member.menu.disk-slow"), slowDiskCommand(SLOW_FSYNC, id, disk));
  if (other === undefined) return [ofDisk];
  const link = { from: id, to: other };
  return [
    ofDisk,
    slowTo === undefined
      ? entry("link", text("member.menu.link-slow", { other }), ...slowLinkCommands(SLOW_LATENCY, link, network))
      : entry("link", text("member.menu.link-usual", { other }), ...slowLinkCommands(null, link, network)),
  ];
}
