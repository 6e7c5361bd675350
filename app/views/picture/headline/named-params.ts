/** Puts names into the parameters of the engine's notes, rules, refusals and violations. */
import { type Account, givenName, nameIn } from "../../../../engine/index.ts";
import type { UntypedParams } from "../../../i18n/language.ts";

type Named = Pick<Account, "clients" | "topology">;

/** The parameters that hold a process or a list of them. Any other is left alone, because a key may be called n1. */
const PROCESSES =
  /^(?:process|from|to|for|vote|leaders?|member|machine|candidate|before|older|newer|voters|outgoing|learners|active|granted|durable)$/;

/** The parameters of one of the engine's codes, with a name in the place of each process's id. */
export function withNames(params: UntypedParams, account: Named): UntypedParams {
  const named = (text: string): string => {
    const ids = text.split(/,? /);
    if (ids.length > 1 && !ids.some((id) => givenName(account.topology, id))) return text;
    return ids.map((id) => nameIn(account, id)).join(", ");
  };
  return Object.fromEntries(
    Object.entries(params).map(([param, value]) => [
      param,
      typeof value === "string" && PROCESSES.test(param) ? named(value) : value,
    ]),
  );
}
