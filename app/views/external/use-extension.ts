import { useMemo } from "react";
import type { Wing } from "../cluster/extension.ts";
import { useView } from "../../playback/store/use.ts";
import { Ground } from "./ground.tsx";
import { externalClientsOf } from "./clients.ts";
import { Headline } from "./headline.tsx";
import { layoutWithExternalClients } from "./layout.ts";

/** Of a run in which real programs take part; undefined for any other. */
export function useExternalExtension(): Wing | undefined {
  const ids = useView(
    (view) =>
      view.etcd?.programs &&
      externalClientsOf(view)
        .map(({ id }) => id)
        .join(" "),
  );
  return useMemo(() => {
    const externalClients = ids?.split(" ").filter(Boolean);
    return (
      externalClients && {
        arrange: (members, size) => layoutWithExternalClients(members, externalClients, size),
        Layer: Ground,
        Headline,
      }
    );
  }, [ids]);
}
