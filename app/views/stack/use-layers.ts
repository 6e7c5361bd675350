import { focusOn } from "../../playback/live/stack.ts";
import { useThrottledView } from "../../playback/live/use-throttled.ts";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { followedAfter } from "./choices.ts";
import { type LayerProps, marksOf } from "./following.ts";
import { defaultMember, type MemberStore, storeOn } from "./member-store.ts";

/** What the layers show, and the store of the chosen member. Null in a run without etcd. */
export function useLayers(): (LayerProps & { readonly store: MemberStore }) | null {
  const view = useThrottledView();
  const player = usePlayer();
  const { followed = null, member } = useRunState(({ focus }) => focus) ?? {};
  const { etcd, memberIds } = view;
  if (etcd === null) return null;
  return {
    view,
    etcd,
    store: storeOn(view, etcd, memberIds.find((id) => id === member) ?? defaultMember(view)),
    following: {
      followed,
      marks: marksOf(etcd, followed),
      toggle: (kind, id) => focusOn(player, { followed: followedAfter(followed, { kind, id }) }),
    },
  };
}
