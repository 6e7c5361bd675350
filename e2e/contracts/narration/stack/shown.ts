/** What the whole stack's picture shows at one moment, from the scene that the page and the export both draw. */
import { IMAGE_RULER } from "../../../../app/views/image/text.ts";
import { languageOf } from "../../../../app/i18n/language.ts";
import type { Mirror } from "../../../../app/shared/view/mirror.ts";
import type { Chain } from "../../../../app/views/picture/model/chain.ts";
import { storeOf } from "../../../../app/views/picture/systems/etcd/member-store.ts";
import type { Scene } from "../../../../app/views/picture/scene.ts";
import { type TokenContent, tokenContents } from "../../../../app/views/picture/scene/token-content.ts";
import { pictureOf } from "../../fit/pictures.ts";

export const ROOM = { width: 1_360, height: 558 };

export interface Shown
  extends Pick<Scene, "view" | "model" | "members" | "logs" | "cards" | "keys" | "hops" | "faces"> {
  readonly title: string;
  readonly detail: string;
  /** Whether the detail can be seen beside the steps. */
  readonly isReason: boolean;
  readonly steps: readonly { readonly state: string; readonly text: string }[];
  /** The cause of the steps. */
  readonly chain: Chain | null;
  readonly tokens: readonly Pick<TokenContent, "id" | "text">[];
  /** The words beside a lock's only key. */
  readonly beside: string;
  /** Whose store is shown, and its revision. */
  readonly store: { readonly member: string | undefined; readonly revision: number };
}

export function shownIn(view: Mirror): Shown {
  const setting = { room: ROOM, language: languageOf("en"), ruler: IMAGE_RULER, hasControls: true };
  const { scene, head: text } = pictureOf(view, setting);
  const { model } = scene;
  return {
    ...scene,
    keys: scene.keys.filter(({ is }) => is === "key"),
    title: text.title,
    detail: text.detail,
    isReason: text.isReason === true,
    steps: text.stages ?? [],
    beside: scene.store.watchers,
    tokens: tokenContents(scene),
    store: { member: model.store.member, revision: view.etcd ? storeOf(view, model.store.member).etcd.revision : 0 },
  };
}
