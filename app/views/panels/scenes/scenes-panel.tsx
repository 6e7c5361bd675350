/** The Story tab, which narrates the user's run as numbered scenes, with follow-up questions and related stories. */
import { COURSE } from "virtual:course";
import { useState } from "react";
import type { RunScene } from "../../../../engine/index.ts";
import { localize, oneLine } from "../../../i18n/messages.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { useView } from "../../../playback/store/use.ts";
import { SiteLink } from "../site-link.tsx";
import { NextActions } from "./next-actions.tsx";
import { Questions } from "./questions.tsx";
import { SceneList } from "./scene-list.tsx";
import { MESSAGES } from "./messages.ts";
import css from "./scenes.module.css";
import { useScenes, useSceneText } from "./use-scenes.ts";

/** The number of scenes in the collapsed list, and how many of those may be after the playhead. */
const LISTED = 7;
const AHEAD = 3;
const LIKE_MAX = 3;

export default function ScenesPanel() {
  const { panel } = useMessages(MESSAGES);
  const { shown, all } = useScenes();
  const [whole, setWhole] = useState(false);
  // With external clients, their requests replace the suggested actions.
  const offers = useView(({ etcd }) => etcd?.programs === undefined);
  const listed = whole ? all : all.slice(0, Math.max(LISTED, shown.length + AHEAD)).slice(-LISTED);
  return (
    <>
      <div className={css["part"]}>
        {all.length > LISTED ? (
          <button type="button" className={css["more"]} aria-expanded={whole} onClick={() => setWhole(!whole)}>
            {whole ? panel.fewer : panel.more}
          </button>
        ) : null}
        {all.length === 0 ? <p>{panel.empty}</p> : null}
        <SceneList label={panel.thisRun} scenes={listed} present={shown.at(-1)?.n}>
          <Questions scenes={shown} />
        </SceneList>
      </div>
      {offers ? <NextActions /> : null}
      {offers ? <Like scenes={shown} /> : null}
    </>
  );
}

function Like({ scenes }: { readonly scenes: readonly RunScene[] }) {
  const lang = useLang();
  const { panel } = MESSAGES[lang];
  const describeScene = useSceneText();
  const ids = new Set(
    scenes
      .slice(-LISTED)
      .reverse()
      .flatMap((scene) => describeScene(scene).like ?? []),
  );
  const stories = [...ids].flatMap((id) => COURSE.find((story) => story.id === id) ?? []).slice(0, LIKE_MAX);
  return stories.length === 0 ? null : (
    <div className={css["part"]}>
      <h2>{panel.related}</h2>
      <div className={css["links"]}>
        {stories.map(({ id, title }) => (
          // Open a new tab, so that the run is kept.
          <SiteLink key={id} to={`story/${id}/`} target="_blank">
            {oneLine(localize(title, lang))}
          </SiteLink>
        ))}
      </div>
    </div>
  );
}
