import { nameOf } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { Naming } from "./entry-text.ts";

export function namingOf({ lab, etcd }: Mirror, lang: Lang): Naming {
  return {
    lang,
    nameOf: (id) => nameOf({ etcd, lab }, id),
    lock: lab?.lock ?? null,
    keys: [...(etcd?.keys.keys() ?? [])],
  };
}
