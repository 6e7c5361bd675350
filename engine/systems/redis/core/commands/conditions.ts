/** Conditional SET and DELEX, which renew and release a lock without a script. */
import { lower } from "../bytes.ts";
import { arg, command, type RedisCall, type RedisCommandSpec, since } from "../call.ts";
import { bulk, int, NIL, RedisCommandError, type RedisReply, wrongArity } from "../reply.ts";
import { xxh3 } from "../xxh3.ts";

export const CONDITIONS: readonly string[] = ["ifeq", "ifne", "ifdeq", "ifdne"];
const DIGEST_DIGITS = 16;

export interface ValueCondition {
  /** One of `CONDITIONS`. */
  readonly word: string;
  readonly operand: string;
}

/** @param value null if the key is missing, in which case it equals no operand */
export function holds({ word, operand }: ValueCondition, value: string | null): boolean {
  const wantsEqual = word.endsWith("eq");
  if (value === null) return !wantsEqual;
  if (!word.startsWith("ifd")) return (value === operand) === wantsEqual;
  if (operand.length !== DIGEST_DIGITS)
    throw new RedisCommandError(`ERR must be exactly ${DIGEST_DIGITS} hexadecimal characters`);
  return (xxh3(value) === lower(operand)) === wantsEqual;
}

function delex(call: RedisCall): RedisReply {
  const { keys, args } = call;
  if (args.length !== 2 && args.length !== 4) throw new RedisCommandError(wrongArity("delex"));
  const key = arg(call, 1);
  const value = keys.peek(key);
  if (value === null) return int(0);
  if (args.length === 4) {
    const word = lower(arg(call, 2));
    if (value.type !== "string")
      throw new RedisCommandError("ERR Key should be of string type if conditions are specified");
    if (!CONDITIONS.includes(word))
      throw new RedisCommandError("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
    if (!holds({ word, operand: arg(call, 3) }, value.text)) return int(0);
    call.rewrite(["DEL", key]);
  }
  keys.delete(key);
  keys.onKeyChange("g", "del", key);
  return int(1);
}

function digest(call: RedisCall): RedisReply {
  const value = call.keys.readAs(arg(call, 1), "string");
  return value === null ? NIL : bulk(xxh3(value.text));
}

export const conditionCommands: readonly RedisCommandSpec[] = since(
  "valueConditions",
  command("delex", -2, "write", delex),
  command("digest", 2, "", digest),
);
