/** A live run in an embed. The live frame's bar takes the place of the embed's. */
import { showStack } from "../../../playback/live/stack.ts";
import { usePlayer, useRunState, useView } from "../../../playback/live/use.ts";
import { showsLayers } from "../../../playback/store/selectors.ts";
import { HasDrawers } from "../../../shared/ui/show-panel.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { lazyPanel } from "../../../views/boundary/lazy-panel.tsx";
import { ViewSwitch } from "../../../views/live/sandbox/view-switch.tsx";
import { LiveFrame } from "../../../views/live/stack/frame/frame.tsx";
import { heightAround, heightFor } from "../../../views/live/stack/frame/measures.ts";
import { useRuler } from "../../../views/picture/paint/use-ruler.ts";
import { registerHeight } from "../../../views/picture/layouts/ring/layout.ts";
import { FullPageLink, useTitle } from "../frame.tsx";
import { useFrame, useShows } from "../state.ts";
import { fullPagePath } from "./model.ts";
import css from "./stage.module.css";
import { StageViewport } from "../viewport.tsx";
import { PlayButton } from "./play-button.tsx";

const PictureSubject = lazyPanel(() => import("./picture-subject.tsx"));
const PlainSubject = lazyPanel(() => import("./plain-subject.tsx"));

export default function LiveStage({ hasTransport }: { readonly hasTransport: boolean }) {
  const player = usePlayer();
  const options = useFrame((frame) => frame.options);
  const title = useTitle();
  const playing = useRunState((state) => state.playing);
  const members = useView(({ memberIds }) => memberIds.length);
  const hasTerminals = useView(({ lab }) => lab === null);
  const hasRegister = useView(({ register }) => register !== null);
  const isExercise = useRunState(({ spec }) => spec.config.initialLogs !== undefined);
  const hasPicture = useRunState(showsLayers);
  const [measure, size] = useSize();
  const width = size?.width ?? innerWidth;
  const height = hasRegister
    ? heightAround(width, (inner) => registerHeight(inner, { members, clients: 1, isLive: true, isExercise }))
    : heightFor(width, members, hasTerminals);
  const { act = "all" } = options;
  const canAct = act === "all";
  const hasLink = useShows("open");
  const ruler = useRuler();
  const aside = {
    width: ruler.roomFor(title, { size: 13, weight: 700 }),
    content: (
      <p className={css["title"]} aria-hidden>
        {title}
      </p>
    ),
  };
  const more = (canAct || hasLink) && (
    <>
      {canAct && <ViewSwitch onChange={(isStack) => showStack(player, isStack)} />}
      <FullPageLink path={fullPagePath(options)} />
    </>
  );
  return (
    <StageViewport grows inert={false} {...(hasPicture && { isStack: true, height })}>
      <HasDrawers value={false}>
        <div ref={measure} className={css["frame"]}>
          <LiveFrame
            isEmbed
            {...{ canAct, more }}
            aside={useShows("title") ? aside : null}
            hasTimeline={useShows("timeline") && act !== "none"}
            transport={hasTransport ? undefined : <PlayButton playing={playing} />}
          >
            {(frame) => (hasPicture ? <PictureSubject {...frame} /> : <PlainSubject {...frame} />)}
          </LiveFrame>
        </div>
      </HasDrawers>
    </StageViewport>
  );
}
