import { useReplayPlayback } from "../../../playback/replay/use.ts";
import { type StepButton, type Steps, Transport } from "../../../views/story/controls/transport.tsx";
import { useTitle } from "../frame.tsx";
import { useEmbedStrings } from "../messages.ts";
import { play, useFrame, useShows } from "../state.ts";

interface Props {
  /** The text on a poster's play button. */
  readonly invitation: string;
  readonly steps?: Steps;
}

/** Those of a replay's playback controls that the embed's options allow. A poster has only its play button. */
export function Controls({ invitation, steps }: Props) {
  const player = useReplayPlayback();
  const posterLabel = useEmbedStrings().poster(invitation, useTitle());
  const { started, options } = useFrame();
  const showsPlay = useShows("play");
  const showsSteps = useShows("steps");
  const showsClock = useShows("transport");
  if (started && options.act === "none") return null;
  const button: StepButton = {
    onClick: () => (player.state.playing ? player.pause() : void play()),
    ...(!started && { "aria-label": posterLabel, children: invitation }),
  };
  return (
    <Transport
      steps={started && showsSteps ? steps : undefined}
      play={started && !showsPlay ? null : button}
      hasClock={started && showsClock}
    />
  );
}
