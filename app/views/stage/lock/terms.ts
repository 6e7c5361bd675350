/** The rules for a queue are the same on etcd and on ZooKeeper, and only these two words differ. */
import type { LabView } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { LOCK_MESSAGES } from "./messages.ts";

interface Terms {
  readonly entry: string;
  readonly lease: string;
}

export function termsOf({ lab }: Pick<LabView, "lab">, lang: Lang): Terms {
  const { systems, entry } = LOCK_MESSAGES[lang];
  const { identity, lease } = lab === "zookeeper" ? systems.zookeeper : systems.etcd;
  // The waiters of other systems are not queued as keys.
  if (lab !== "zookeeper" && !lab.includes("etcd")) return { entry, lease };
  // Chinese text has a space on each side of a Latin word.
  return { entry: lang !== "en" && /\w/.test(identity) ? ` ${identity} ` : identity, lease };
}
