/** The one narrator: it words the account's events for sandboxes, stories, captions, the search and the command line. */
import type { ProcessId } from "../../bus/command.ts";
import { type Account, nameIn } from "../../trace/account.ts";
import type { NameForm } from "../../trace/topology.ts";
import { ENSEMBLE } from "./ensemble.ts";
import { FAULTS } from "./faults.ts";
import { LOCKS } from "./locks.ts";
import type { Narrated, Narration, Narrations } from "./narration.ts";
import { RAFT } from "./raft.ts";
import { REQUESTS } from "./requests.ts";
import { STORE } from "./store.ts";

const NARRATIONS = { ...FAULTS, ...RAFT, ...REQUESTS, ...LOCKS, ...STORE };

/** The events that need no sentence in the dictionaries. */
export type NarratedName = Exclude<keyof typeof NARRATIONS, "vote-refused" | "stepped-down" | "higher-term">;

/** Null for a detail of the protocol, which only the sandbox's event log shows, from its dictionary. */
export function narrate(
  event: Omit<Narrated, "account" | "who" | "name" | "nameOf" | "byUser">,
  account: Account,
  byUser = false,
): Narration | null {
  const who = event.process as ProcessId;
  const word = (account.isEnsemble && ENSEMBLE[event.what]) ?? (NARRATIONS as Narrations)[event.what];
  const wordIn = (form: NameForm): Narration | null => {
    const nameOf: Narrated["nameOf"] = (id) => nameIn(account, String(id ?? ""), form);
    return word?.({ ...event, account, who, name: nameOf(who), nameOf, byUser }) ?? null;
  };
  const narration = wordIn("full");
  // A title has less room for the members' names than the text below it.
  return narration && account.topology ? { ...narration, title: (wordIn("title") ?? narration).title } : narration;
}
