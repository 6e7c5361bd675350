/** How any part of the sandbox asks "why?". The diagram is fetched when somebody does. */
import type { ReactNode } from "react";
import type { Question } from "../../../engine/explain.ts";
import { currentLang, useLanguage } from "../../i18n/use-text.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { messageOf } from "../../playback/engine/engine.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { originOf } from "../../playback/store/origin.ts";
import { readWorld, worldsStore } from "../../playback/store/worlds.ts";
import type { MenuEntry } from "../../shared/ui/menu.tsx";
import css from "../../views/why-button/why-button.module.css";
import { detached } from "./detached.ts";
import type { Source } from "./source.ts";
import { ASKING } from "../../views/why-button/messages.ts";

/** Without a question it opens on the whole run. */
export function askWhy(player: LivePlayback, asked?: Question): void {
  // The stage is beyond the end of a full record, so the record cannot explain what the stage shows.
  const isUnrecorded = readWorld(player.world).recordEndsAt !== undefined;
  const question = isUnrecorded ? undefined : asked;
  const goesOn = player.hasPrograms === true || isUnrecorded;
  if (!goesOn) player.pause();
  const source = goesOn ? detached(sourceOf(player)) : sourceOf(player);
  import("./open.tsx")
    .then(({ openDiagram }) => openDiagram(source, currentLang(), question))
    .catch((error: unknown) => player.report({ kind: "engine-start", detail: messageOf(error) }));
}

export function WhyButton({ question, children }: { readonly question?: Question; readonly children?: ReactNode }) {
  const player = usePlayer();
  const words = ASKING[useLanguage().lang];
  return (
    <button type="button" className={css["ask"]} aria-haspopup="dialog" onClick={() => askWhy(player, question)}>
      {children ?? (question === undefined ? words.diagram : words.why)}
    </button>
  );
}

/** For the menu of a process: why it is as it is. */
export function whyEntry(player: LivePlayback, id: string): MenuEntry {
  return {
    id: "why",
    title: ASKING[currentLang()].why,
    parted: true,
    onSelect: () => askWhy(player, { about: "process", id }),
  };
}

function sourceOf(player: LivePlayback): Source {
  return {
    origin: originOf(readWorld(player.world)),
    record: () => player.recording(),
    moment() {
      const { view, headAt, recordEndsAt, playing } = readWorld(player.world);
      return { at: recordEndsAt ?? view.at, head: recordEndsAt ?? headAt, playing };
    },
    subscribe: worldsStore.subscribe,
    seek: (at) => void player.seek(at),
    toggle: () => player.toggle(),
  };
}
