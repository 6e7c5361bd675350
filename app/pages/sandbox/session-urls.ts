/** Builds the URL of each sandbox, and reads which sandbox the current URL names. */
import type { SandboxKind } from "../../playback/store/selectors.ts";
import { parseParams, queryParam, runUrl, withQuery } from "../../shared/url/location.ts";
import type { Slot } from "./saved-runs.ts";

const URL_NAMES: Readonly<Record<SandboxKind, string>> = { raft: "raft", etcd: "etcd", labs: "locks" };
const KINDS = ["raft", "etcd", "labs"] as const;
export const SLOTS = [...KINDS, "editor"] as const;
const RUN_PARAMETERS = ["story", "members", "timing", "timers", "rules", "seed", "speed", "services", "autoplay"];

export const urlOf = (slot: Slot): string =>
  runUrl(slot === "editor" ? { sandbox: "locks", edit: "" } : { sandbox: URL_NAMES[slot] });

/** Sets or removes `stack`, and writes empty parameters without "=", as in `?sandbox=locks&edit&stack`. */
export const withStack = (url: string, isStack: boolean): string =>
  withQuery(url, { stack: isStack ? "1" : "" })
    .replace("stack=1", "stack")
    .replaceAll(/=(?=[&#]|$)/g, "");

/** The value of `edit`, unless the URL has a link or names a sandbox without an editor. */
export function editParameter(): string | null {
  return location.hash !== "" || ["raft", "etcd"].includes(queryParam("sandbox") ?? "") ? null : queryParam("edit");
}

/** The sandbox that the URL names, unless it also describes a run. */
export function sandboxNamedAlone(): Slot | undefined {
  const query = parseParams(location.search);
  if (location.hash !== "" || RUN_PARAMETERS.some((name) => query.has(name))) return undefined;
  if (query.has("stack") && query.has("debug")) return undefined;
  const edit = editParameter();
  if (edit !== null) return edit === "" ? "editor" : undefined;
  return KINDS.find((kind) => URL_NAMES[kind] === (query.get("sandbox") || "raft"));
}
