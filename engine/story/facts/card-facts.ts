/** The facts that a client's card shows. A live page loads them for its first picture, without the others. */
import { type Micros, SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import { spansAt } from "../../trace/account.ts";
import type { ProgramSample } from "../lab-replay.ts";
import type { Replay } from "../replay.ts";

/** Rounded. The stage and the claims both use this function, so that they agree on the number. */
export function secondsLeft(lease: ProgramSample["lease"], at: Micros): number {
  return Math.round(((lease?.endsAt ?? at) - at) / SECOND);
}

/** The value that an observer sees, and the clients named in that value. */
export function observedBy(
  { account }: Pick<Replay, "account">,
  who: ProcessId,
  at: Micros,
): { text: string; whom: ProcessId[] } {
  const text = spansAt(account, at, "value").find(({ process }) => process === who)?.text ?? "";
  return { text, whom: account.clients.map(({ id }) => id).filter((id) => text.split(/\W/).includes(id)) };
}
