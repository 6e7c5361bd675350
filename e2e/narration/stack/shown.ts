/** What the whole stack's picture shows at one moment, from the scene that the page and the export both draw. */
import { languageOf } from "../../../app/i18n/language.ts";
import type { Mirror } from "../../../app/shared/view/mirror.ts";
import { headText } from "../../../app/views/live/stack/picture/head-text.ts";
import { headlineOf } from "../../../app/views/stage/headline/headline.ts";
import type { Chain } from "../../../app/views/stage/stack/chain.ts";
import { shownHops } from "../../../app/views/stage/stack/hops.ts";
import { incidentOf, isFresh } from "../../../app/views/stage/stack/picture/incident.ts";
import { layoutOf } from "../../../app/views/stage/stack/picture/layout.ts";
import { protectedResource } from "../../../app/views/stage/stack/picture/resource.ts";
import { countsOf, type Scene, sceneOf } from "../../../app/views/stage/stack/picture/scene.ts";
import { type TokenFace, tokenFaces } from "../../../app/views/stage/stack/picture/token-faces.ts";
import { stackModel } from "../../../app/views/stage/stack/stack-model.ts";
import { terminalLayout, terminalSceneOf } from "../../../app/views/stage/stack/terminals/scene.ts";
import { present } from "../../../engine/index.ts";

const ROOM = { width: 1_360, height: 558 };

export interface Shown extends Pick<Scene, "view" | "members" | "logs" | "cards" | "keys" | "hops"> {
  readonly title: string;
  readonly detail: string;
  /** Whether the detail can be seen beside the steps. */
  readonly isReason: boolean;
  readonly steps: readonly { readonly state: string; readonly text: string }[];
  /** The cause of the steps. */
  readonly chain: Chain | null;
  readonly tokens: readonly Pick<TokenFace, "id" | "text">[];
  /** Whose store is shown, and its revision. */
  readonly store: { readonly member: string | undefined; readonly revision: number };
}

export function shownIn(view: Mirror): Shown {
  const language = languageOf("en");
  const { lab } = view;
  const etcd = present(view.etcd, "a store");
  const model = present(stackModel(view, language), "a model");
  const resource = protectedResource(view);
  const latest = resource && incidentOf(resource, "en");
  const incident = isFresh(latest, view) ? latest : null;
  const chain = incident === null ? model.chain : null;
  const cause = { chain, hops: shownHops(view, chain?.id, true) };
  const layout = lab === null ? terminalLayout(ROOM, view, undefined) : layoutOf(ROOM, countsOf(view, lab));
  const moment = { view, model, layout, language };
  const scene = lab === null ? terminalSceneOf(moment, etcd, cause) : sceneOf(moment, lab, cause);
  const headline = headlineOf(view, language, { chain, incident: incident?.write ?? null });
  const text = headText({ layers: { view, etcd, model }, chain, incident, headline }, null, language);
  return {
    ...scene,
    title: text.title,
    detail: text.detail,
    isReason: text.isReason === true,
    steps: text.stages ?? [],
    tokens: tokenFaces(scene),
    store: { member: model.store.member, revision: model.store.etcd.revision },
  };
}
