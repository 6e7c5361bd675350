/** Finds the unit of a TTL that the module passes to a function of its project. */
import type { Node } from "../tree.ts";
import { type Unit, unitIn } from "./constants.ts";
import type { Subject } from "./subject.ts";
import { nameOf } from "./uses.ts";

/** 30 and 300 are seconds, and 5000 is milliseconds, but 500 could be either. */
function usualUnitOf(value: number): Unit | undefined {
  if (value > 0 && value % 1000 === 0) return "ms";
  return value < 100 || (value % 60 === 0 && value <= 900) || value === 3600 ? "s" : undefined;
}

function unitShownBy({ code }: Subject, node: Node): Unit | undefined {
  const text = code.slice(node.start, node.end);
  if (/\/ ?1_?000\b/.test(text)) return "s";
  if (/\* ?1_?000\b|\b1_?000 ?\*/.test(text)) return "ms";
  if (/\* ?60$|^60 ?\*/.test(text)) return "s";
  return typeof node["value"] === "number" ? usualUnitOf(node["value"]) : unitIn(nameOf(node));
}

/** @param named the unit in the name of the function or of its option */
export function unitOfTtl(subject: Subject, title: string, ttls: readonly Node[], named?: Unit): Unit {
  if (named !== undefined) return named;
  const units = ttls.map((ttl) => {
    const origins = subject.uses.originsOf(ttl);
    // A TTL that the driver invents fits either unit.
    const isInvented = origins.every((one) => one.type !== "Literal" && one.type !== "BinaryExpression");
    return origins.map((one) => unitShownBy(subject, one)).find(Boolean) ?? (isInvented ? "any" : undefined);
  });
  const known = [...new Set(units.filter((one) => one !== "any"))];
  const [unit = "s"] = known;
  if (known.length > 1 || known.includes(undefined))
    subject.open.add(`Does ${title} take its TTL in ${unit === "s" ? "seconds" : "milliseconds"}?`);
  return unit;
}
