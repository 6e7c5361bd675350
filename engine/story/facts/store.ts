/** What can be said of etcd's store and its console. */
import { type Micros, SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { Film } from "../replay.ts";
import type { StoreFilm } from "../store-replay.ts";
import type { Judges } from "./judges.ts";

export type StoreFact =
  /** The last command has this text; its output has these lines, in this order. */
  | { readonly is: "typed"; readonly text: string }
  | { readonly is: "printed"; readonly lines: readonly string[] }
  /** Any command so far has printed this line. */
  | { readonly is: "ever-printed"; readonly text: string }
  /** Its value, or null when there is no such key; and the revision that made it so. */
  | { readonly is: "key"; readonly key: string; readonly value: string | null; readonly revision?: number }
  | { readonly is: "compacted"; readonly revision: number }
  /** Watchers were sent just these. */
  | { readonly is: "watched"; readonly revisions: readonly number[] }
  /** The first request has come so far: on this server, or on just so many. */
  | {
      readonly is: "reached";
      readonly stage: StoreFilm["way"][number]["stage"];
      readonly who?: ProcessId;
      readonly count?: number;
    }
  /** The lease's time was last set by this, to so many seconds. */
  | { readonly is: "lease-set"; readonly by: StoreFilm["leases"][number]["by"]; readonly seconds: number };

export const STORE_JUDGES: Judges<StoreFact> = {
  typed: ({ text }, film, at) => lastCommand(film, at)[0]?.text.includes(text) === true,
  printed: ({ lines }, film, at) =>
    lastCommand(film, at)
      .filter(({ stream }) => stream.startsWith("std"))
      .map(({ text }) => text)
      .join("\n")
      .includes(lines.join("\n")),
  "ever-printed": ({ text }, film, at) =>
    storeAt(film, "lines", at).some((line) => line.stream.startsWith("std") && line.text === text),
  key({ key, value, revision }, film, at) {
    const last = storeAt(film, "changes", at).findLast((change) => (change.full ?? change).key === key);
    const current = last?.type === "put" ? (last.full ?? last).value : null;
    return value === current && (revision === undefined || revision === last?.revision);
  },
  compacted: ({ revision }, film, at) => storeAt(film, "compactions", at).at(-1)?.revision === revision,
  watched: ({ revisions }, film, at) =>
    storeAt(film, "told", at)
      .map(({ revision }) => revision)
      .join() === revisions.join(),
  reached({ stage, who, count }, film, at) {
    const { length } = storeAt(film, "way", at).filter(
      (step) => step.stage === stage && step.process === (who ?? step.process),
    );
    return count === undefined ? length > 0 : length === count;
  },
  "lease-set"({ by, seconds }, film, at) {
    const last = storeAt(film, "leases", at).at(-1);
    return last?.by === by && last.left !== null && Math.round(last.left / SECOND) === seconds;
  },
};

/** All at which one of these facts can change. */
export function storeInstants({ store }: Film): Micros[] {
  return Object.values({ ...store })
    .flat()
    .map(({ at }) => at);
}

/** One of its lists, as far as it has come. */
export function storeAt<Name extends keyof StoreFilm>(
  { store }: Film,
  name: Name,
  at: Micros,
): StoreFilm[Name][number][] {
  const list: readonly StoreFilm[Name][number][] = store?.[name] ?? [];
  return list.filter((item) => item.at <= at);
}

/** Null while no leader counts, and when it has ended. */
export function leaseLeft(film: Film, at: Micros): Micros | null {
  const last = storeAt(film, "leases", at).at(-1);
  return last === undefined || last.left === null ? null : Math.max(0, last.at + last.left - at);
}

function lastCommand(film: Film, at: Micros): StoreFilm["lines"] {
  const lines = storeAt(film, "lines", at);
  return lines.slice(lines.findLastIndex(({ stream }) => stream === "typed"));
}
