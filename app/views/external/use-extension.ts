import { useMemo } from "react";
import type { Wing } from "../cluster/extension.ts";
import { useView } from "../../playback/store/use.ts";
import { Ground } from "./ground.tsx";
import { guestsOf } from "./clients.ts";
import { Headline } from "./headline.tsx";
import { layoutWithGuests } from "./layout.ts";

/** Of a run in which real programs take part; undefined for any other. */
export function useOutsideWing(): Wing | undefined {
  const ids = useView(
    (view) =>
      view.etcd?.programs &&
      guestsOf(view)
        .map(({ id }) => id)
        .join(" "),
  );
  return useMemo(() => {
    const guests = ids?.split(" ").filter(Boolean);
    return guests && { arrange: (members, size) => layoutWithGuests(members, guests, size), Layer: Ground, Headline };
  }, [ids]);
}
