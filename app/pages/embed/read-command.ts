/** Validates a host page's command, with the same schema as a link's. Few hosts send any, so this loads with the first. */
import { clientName, type Command, CommandSchema } from "../../../engine/index.ts";
import type { RunView } from "../../playback/playback.ts";
import { RequestError } from "./content.ts";
import { validate } from "./requests.ts";

/** Limits the values in a command, because a structured clone may contain cycles and arrays of any length. */
const VALUES_MAX = 1_000;
const PROCESS_FIELDS = new Set(["process", "from", "to", "member", "client", "id"]);

/** Replaces `leader`, `holder` and client letters with process ids, and validates the command. */
export function readCommand(command: unknown, { leader, lock, clients }: RunView): Command {
  const idOf = (name: string): string => {
    if (name === "leader" && leader.id === null) throw new RequestError({ rule: "no-leader" });
    const program = clients.find((id) => clientName(id) === name);
    return (name === "leader" ? leader.id : name === "holder" ? lock?.holds : program) ?? name;
  };
  let values = 0;
  const named = (value: unknown, field: string): unknown => {
    values += Array.isArray(value) ? value.length : 1;
    if (values > VALUES_MAX) throw new RequestError({ rule: "invalid", field: "command", problem: "too large" });
    if (typeof value === "string" && PROCESS_FIELDS.has(field)) return idOf(value);
    if (Array.isArray(value)) return value.map((item) => named(item, field));
    if (Object.prototype.toString.call(value) !== "[object Object]") return value;
    return Object.fromEntries(Object.entries(value as object).map(([key, item]) => [key, named(item, key)]));
  };
  return validate(CommandSchema, named(command, ""));
}
