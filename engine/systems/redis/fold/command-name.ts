/** Says what a command does to a lock. */
import { type Cause, RENEWAL } from "../../../trace/leg.ts";
import { ACQUIRE_FENCED_SCRIPT, RELEASE_SCRIPT, RENEW_SCRIPT } from "../core/recipes.ts";

type Meaning = Pick<Extract<Cause, { is: "command" }>, "name" | "intent">;

const SCRIPTS: Readonly<Record<string, Meaning>> = {
  [ACQUIRE_FENCED_SCRIPT]: { name: "SET NX", intent: "take" },
  [RENEW_SCRIPT]: { name: RENEWAL, intent: "renew" },
  [RELEASE_SCRIPT]: { name: "DEL", intent: "release" },
};

const INTENTS: Readonly<Record<string, Meaning["intent"]>> = {
  SET: "take",
  SETNX: "take",
  GETSET: "take",
  EXPIRE: "renew",
  PEXPIRE: "renew",
  DEL: "release",
  DELEX: "release",
};

export function meaningOf([typed = "", first = "", _value, ...options]: readonly string[]): Meaning {
  const name = typed.toUpperCase();
  if (name === "EVAL") return SCRIPTS[first] ?? { name, intent: "other" };
  if (name === "SET" && options.includes("IFEQ")) return { name: RENEWAL, intent: "renew" };
  return { name: name === "SET" && options.includes("NX") ? "SET NX" : name, intent: INTENTS[name] ?? "other" };
}

/** The command as one line, without the text of a script. */
export const commandText = (args: readonly string[]): string =>
  (args[0] === "EVAL" ? args.with(1, "<script>") : args).join(" ");
