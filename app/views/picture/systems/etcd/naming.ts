import type { Lang } from "../../../../i18n/lang.ts";
import { namer } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { Naming } from "./entry-text.ts";

export function namingOf(view: Mirror, lang: Lang): Naming {
  const { lab, etcd } = view;
  return {
    lang,
    nameOf: namer(view, "short"),
    lock: lab?.lock ?? null,
    keys: [...(etcd?.keys.keys() ?? [])],
  };
}
