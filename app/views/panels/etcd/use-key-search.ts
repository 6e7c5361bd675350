import { useEffect, useMemo, useState } from "react";
import { type EtcdView, type KeyView, share } from "../../../../engine/index.ts";
import { usePlayer } from "../../../playback/live/use.ts";

const NONE: readonly KeyView[] = [];

/** The view's keys, together with the keys that contain `query` among those that only the engine keeps. */
export function useKeySearch(etcd: EtcdView, query: string): EtcdView["keys"] {
  const player = usePlayer();
  const [found, setFound] = useState(NONE);
  // `keys` changes with every write and seek, which may change the result.
  const { keys, compactRevision } = etcd;
  useEffect(() => {
    if (query === "") return undefined;
    let isCurrent = true;
    void player.search(query).then((parts) => {
      if (isCurrent) setFound((before) => share(before, parts.etcd?.tables?.keys?.changed ?? NONE));
    });
    return () => {
      isCurrent = false;
    };
    // oxlint-disable-next-line react/exhaustive-deps
  }, [player, query, keys, compactRevision]);
  return useMemo(
    () => (query === "" ? keys : new Map([...found.map((key) => [key.id, key] as const), ...keys])),
    [found, keys, query],
  );
}
