import { Icon } from "../../../shared/ui/icon.tsx";
import { useStoryStrings } from "../../../views/stage/words/messages.ts";
import css from "../frame.module.css";
import { useTitle } from "../frame.tsx";
import { useEmbedStrings } from "../messages.ts";
import { play, useFrame, useShows } from "../state.ts";

export function PlayButton({ playing }: { readonly playing: boolean }) {
  const [strings, embedStrings, title] = [useStoryStrings(), useEmbedStrings(), useTitle()];
  const { started, show, options } = useFrame();
  if ((!useShows("play") || options.act === "none") && started) return null;
  return (
    <button
      type="button"
      className={css["play"]}
      aria-label={started ? (playing ? strings.pause : strings.play) : embedStrings.poster(strings.play, title)}
      onClick={() => (playing ? show?.playback.pause() : void play())}
    >
      <i>
        <Icon name={playing ? "pause" : "play"} size={20} />
      </i>
      {started ? null : strings.play}
    </button>
  );
}
