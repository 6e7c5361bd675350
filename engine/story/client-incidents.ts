/** The scene headings for what happens to real clients. */
import type { ClientIncident } from "./store-replay.ts";
import type { Localized } from "./story-data.ts";

/** `violation`: the client loses its lock, or acts without it. */
export type IncidentKind = "violation" | "fault" | "change";

/** @returns null for an incident that needs no scene */
export function describeIncident({ what, figures }: ClientIncident): readonly [IncidentKind, Localized] | null {
  const { name, lock, by, key, method } = figures;
  const headings: Readonly<Record<string, readonly [IncidentKind, Localized]>> = {
    paused: ["fault", [`${name} is paused.`, `${name} 被暂停了。`]],
    resumed: ["fault", [`${name} resumes.`, `${name} 恢复运行。`]],
    crashed: ["fault", [`${name} is killed.`, `${name} 被杀掉了。`]],
    "outside-delayed": ["fault", [`${name}’s ${method} request is delayed.`, `${name} 的 ${method} 请求被延迟了。`]],
    "outside-delivered": [
      "fault",
      [`${name}’s delayed ${method} request is delivered.`, `${name} 被延迟的 ${method} 请求送达了。`],
    ],
    "outside-reply-dropped": [
      "fault",
      [`The reply to ${name}’s ${method} request is lost.`, `${name} 的 ${method} 请求的响应丢失了。`],
    ],
    "outside-holds": ["change", [`${name} acquires ${lock}.`, `${name} 拿到了 ${lock}。`]],
    "outside-over": ["change", [`${name} releases ${lock}.`, `${name} 释放了 ${lock}。`]],
    "outside-dropped": [
      "change",
      [`${name}’s lease expires while it waits for ${lock}.`, `${name} 等待 ${lock} 时租约过期了。`],
    ],
    "outside-lost": [
      "violation",
      [`${name}’s lease expires, and it loses ${lock}.`, `${name} 的租约过期，失去了 ${lock}。`],
    ],
    "outside-deleted": ["violation", [`${by} deletes ${name}’s key.`, `${by} 删除了 ${name} 的键。`]],
    "outside-overwritten": ["violation", [`${by} overwrites ${name}’s key.`, `${by} 覆盖了 ${name} 的键。`]],
    "outside-revoked": ["violation", [`${by} revokes ${name}’s lease.`, `${by} 撤销了 ${name} 的租约。`]],
    "outside-forgotten": [
      "violation",
      [`The restored snapshot lacks ${name}’s key.`, `恢复的快照里没有 ${name} 的键。`],
    ],
    "outside-stuck": ["violation", [`${name}’s key has no lease any more.`, `${name} 的键不再有租约。`]],
    "outside-write": [
      "violation",
      [`${name} writes ${key} after losing ${lock}.`, `${name} 失去 ${lock} 之后写入了 ${key}。`],
    ],
  };
  return headings[what] ?? null;
}
