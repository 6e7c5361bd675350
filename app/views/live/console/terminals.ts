/** Decides which terminals the console shows, and what its menu of endpoints says. */
import type { ConsoleView, ProcessId } from "../../../../engine/index.ts";

export interface TerminalChoice {
  /** The terminals that the user clicked, the latest first. */
  readonly ids: readonly ProcessId[];
  /** The terminal that had run the latest command at that time. */
  readonly active?: ProcessId | undefined;
}

export const NO_CHOICE: TerminalChoice = { ids: [] };

/**
 * The two terminals that were used last, the latest first. A paste that moves on takes the prompt with it, which ends
 * the user's choice. Rewinding can remove a terminal, and another then takes its place.
 */
export function recentTerminals(
  all: readonly ConsoleView[],
  chosen: TerminalChoice,
): { choice: TerminalChoice; recent: ProcessId[] } {
  const byCommand = all.toSorted((a, b) => (b.lastCommand ?? 0) - (a.lastCommand ?? 0)).map(({ id }) => id);
  const [active] = byCommand;
  const choice = chosen.active === active ? chosen : { active, ids: chosen.ids[0] === active ? chosen.ids : [] };
  const recent = [...new Set([...choice.ids, ...byCommand])].filter((id) => byCommand.includes(id)).slice(0, 2);
  return { choice, recent };
}

/** The menu offers all members, each single one, and any other value that the user has typed. */
export function endpointChoice(
  { endpoints }: ConsoleView,
  members: readonly ProcessId[],
  allText: string,
): { value: string; options: { value: string; text: string }[] } {
  const each = members.map((id) => `${id}:2379`);
  const all = each.join(",");
  // If the variable is empty, etcdctl calls its own default.
  const value = endpoints === "" ? "127.0.0.1:2379" : (endpoints ?? all);
  const options = [...new Set([all, ...each, value])].map((one) => ({ value: one, text: one === all ? allText : one }));
  return { value, options };
}

/** The terminal whose command has been waiting longest to be stopped. */
export function longestBlocked(all: readonly ConsoleView[]): ProcessId | undefined {
  const blocked = all.filter(({ blocksSince }) => blocksSince !== undefined);
  return blocked.toSorted((a, b) => (a.blocksSince ?? 0) - (b.blocksSince ?? 0))[0]?.id;
}
