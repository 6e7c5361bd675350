/** What a paused page shows of a view, computed in Node. */
import type { Language } from "../../../app/i18n/language.ts";
import type { Labels } from "../../../app/shared/link/labels.ts";
import type { Mirror } from "../../../app/shared/view/mirror.ts";
import { type HeadText, headText } from "../../../app/views/live/stack/frame/head-text.ts";
import { lockNameOf } from "../../../app/views/live/stack/frame/lock-name.ts";
import { layoutFor } from "../../../app/views/picture/layouts/sites/layout.ts";
import { shownHops } from "../../../app/views/picture/model/hops.ts";
import { incidentOf, isFresh } from "../../../app/views/picture/scene/incident.ts";
import type { Room } from "../../../app/views/picture/scene/layout.ts";
import { protectedResource } from "../../../app/views/picture/scene/resource.ts";
import { sceneOf } from "../../../app/views/picture/scene.ts";
import { countsOf } from "../../../app/views/picture/scene-content.ts";
import type { Ruler } from "../../../app/views/picture/marks/text-fit.ts";
import { registerLayout } from "../../../app/views/picture/layouts/ring/layout.ts";
import { registerCounts, registerSceneOf } from "../../../app/views/picture/layouts/ring/scene.ts";
import type { ReplayedScene } from "../../../app/views/picture/replayed-scene.ts";
import { isAboutMembers, terminalLayout, terminalSceneOf } from "../../../app/views/picture/layouts/terminals/scene.ts";
import { drawnSystemOf } from "../../../app/views/picture/by-system.ts";

export interface Picture extends ReplayedScene {
  readonly head: HeadText;
}

export interface Setting {
  readonly room: Room;
  readonly language: Language;
  readonly ruler: Ruler;
  readonly hasControls: boolean;
  /** Set for a run that starts from typed logs. */
  readonly labels?: Labels | undefined;
  /** The index to which the logs are scrolled back. */
  readonly first?: number;
}

export function pictureOf(view: Mirror, { room, language, ruler, hasControls, labels, first }: Setting): Picture {
  const { lab } = view;
  const system = drawnSystemOf(view);
  const model = system.stack(view, language);
  const resource = protectedResource(view);
  const latest = resource && incidentOf(resource, language.lang);
  const incident = isFresh(latest, view) ? latest : null;
  const chain = incident === null ? model.chain : null;
  const hops = incident === null ? shownHops(view, chain?.id, true) : [];
  const options = {
    chain,
    hops,
    hasControls,
    ...(first !== undefined && { first }),
    hasIncident: incident !== null,
    lockName: hasControls ? lockNameOf(lab?.lab, language) : "",
  };
  const moment = { view, model, language, ruler };
  const isUnused = hasControls && view.etcd?.console?.lines.length === 0;
  const isLow = hasControls && isAboutMembers(view);
  const layOut = layoutFor(view.topology, ruler);
  const sceneOfRun = () => {
    if (lab) return sceneOf({ ...moment, layout: layOut(room, countsOf(view, lab, model, chain)) }, lab, options);
    if (view.etcd)
      return terminalSceneOf(
        {
          ...moment,
          layout: terminalLayout(room, view, undefined, { hasFreeColumn: isUnused && !isLow, isLow, layOut }),
        },
        view.etcd,
        options,
      );
    const counts = { ...registerCounts(view, ruler, labels), isLive: hasControls, isExercise: labels !== undefined };
    return registerSceneOf({ ...moment, layout: registerLayout(room, counts) }, options, labels);
  };
  const scene = sceneOfRun();
  const headline = system.headline(view, language, { chain, incident: incident?.write ?? null });
  return {
    scene,
    incident,
    head: headText({ layers: { view, model }, chain, incident, headline }, null, language),
  };
}
