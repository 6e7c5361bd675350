import { useEffect, useMemo, useState } from "react";
import { type EtcdView, KEYS_SHOWN, type KeyView, share } from "../../../../../engine/index.ts";
import { usePlayer } from "../../../../playback/live/use.ts";

const NONE: readonly KeyView[] = [];

/** A list of all keys is large, so it is fetched only once the writes have paused for this long. */
const QUIET_MS = 250;

/**
 * The view's keys, together with the keys that contain `query` among those that only the engine keeps.
 * @param wantsAll an empty query finds every key instead of none
 */
export function useKeySearch(etcd: EtcdView, query: string, wantsAll = false): EtcdView["keys"] {
  const player = usePlayer();
  const [found, setFound] = useState(NONE);
  const { keys, compactRevision } = etcd;
  const searches = query !== "" || (wantsAll && keys.size >= KEYS_SHOWN);
  useEffect(() => {
    if (!searches) return undefined;
    let isCurrent = true;
    const search = async (): Promise<void> => {
      const parts = await player.search(query);
      if (isCurrent) setFound((before) => share(before, parts.etcd?.tables?.keys?.changed ?? NONE));
    };
    const timer = setTimeout(() => void search(), query === "" ? QUIET_MS : 0);
    return () => {
      clearTimeout(timer);
      isCurrent = false;
    };
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- a write, a seek or a compaction may change the result
  }, [player, searches, query, keys, compactRevision]);
  return useMemo(
    () => (searches ? new Map([...found.map((key) => [key.id, key] as const), ...keys]) : keys),
    [found, keys, searches],
  );
}
