/** `virtual:cases`: what a frame needs to draw a case's poster and say its verdict, with no engine. */
import type { Plugin } from "vite";
import type { Outcome } from "../../engine/outcomes.ts";
import { resultOf } from "../bundled.mjs";

const NAME = "virtual:cases";
let known: Promise<readonly Outcome[]> | null = null;

export const outcomes = (): Promise<readonly Outcome[]> => (known ??= resultOf("engine/cli/outcomes.ts"));

/** Most of a film, and in no lane. */
const lean = (key: string, value: unknown): unknown => (key === "trips" || key === "timer" ? [] : value);

export function cases(): Plugin {
  return {
    name: "cases",
    resolveId: (id) => (id === NAME ? `\0${NAME}` : null),
    async load(id) {
      if (id !== `\0${NAME}`) return null;
      const rows = (await outcomes()).flatMap((one) => ("script" in one ? [] : [[one.id, JSON.stringify(one, lean)]]));
      return `export const CASES = new Map(${JSON.stringify(rows)});`;
    },
  };
}
