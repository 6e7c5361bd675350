import { useMemo } from "react";
import type { StageExtensionProps } from "../cluster/extension.ts";
import { useView } from "../../playback/store/use.ts";
import { ExternalClientsLayer } from "./ground.tsx";
import { externalClientsOf } from "./clients.ts";
import { Headline } from "./headline.tsx";
import { layoutWithExternalClients } from "./layout.ts";

/** The stage extension for a run with external clients. Undefined for any other run. */
export function useExternalExtension(): StageExtensionProps | undefined {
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
        Layer: ExternalClientsLayer,
        Headline,
      }
    );
  }, [ids]);
}
