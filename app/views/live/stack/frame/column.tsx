/** The headline above a live picture, and the room in which that picture scrolls. */
import { type ReactNode, useEffect } from "react";
import { focusOn } from "../../../../playback/live/stack.ts";
import { usePlayer } from "../../../../playback/live/use.ts";
import { firstPanel } from "../../../boundary/lazy-panel.tsx";
import type { PictureProps } from "../../../picture/paint/controls.ts";
import type { Room } from "../../../picture/scene/layout.ts";
import { MotionContext } from "../../../picture/paint/motion.ts";
import { Picture, type PictureParts } from "../../../picture/paint/picture.tsx";
import { flag } from "../../../picture/paint/style.ts";
import { useRoom } from "../../../picture/paint/use-room.ts";
import { useSites } from "../sites/context.ts";
import { type HeadlineProps, PictureHeadline } from "./headline.tsx";
import { CLEARANCE, inPixels } from "./measures.ts";
import { useMotion } from "./use-motion.ts";
import css from "./view.module.css";

/** The first motion needs its tokens, so they load together with the engine. */
const Overlay = firstPanel(() => import("./overlay.tsx"));

export function Column({ children, ...props }: HeadlineProps & { readonly children: (room: Room) => ReactNode }) {
  const [measure, all] = useRoom();
  const { width, height } = inPixels(all);
  useEscape(props.layers.model.followed !== null);
  return (
    <div className={css["column"]}>
      <PictureHeadline {...props} />
      <div className={css["room"]} inert={!props.canAct}>
        <div ref={measure} className={css["extent"]} />
        {width > 0 && children({ width, height: height - CLEARANCE })}
      </div>
    </div>
  );
}

interface MovingProps extends PictureProps, PictureParts {
  readonly room: Room;
  readonly popups: ReactNode;
}

export function MovingPicture({ room, popups, children, ...props }: MovingProps) {
  const { scene, controls } = props;
  const { SiteButtons } = useSites();
  return (
    <div className={css["scroller"]} data-scrolls={flag(scene.layout.height > room.height + CLEARANCE)}>
      <MotionContext value={useMotion()}>
        <Picture {...props}>
          {children}
          {SiteButtons && <SiteButtons scene={scene} />}
          <Overlay scene={scene} controls={controls} />
        </Picture>
      </MotionContext>
      {popups}
    </div>
  );
}

/** `Escape` ends following, unless it closes a menu or a dialog. */
function useEscape(isFollowing: boolean): void {
  const player = usePlayer();
  useEffect(() => {
    const stop = ({ key, target }: KeyboardEvent): void => {
      const isTaken =
        target instanceof Element && target.closest("dialog, [role=dialog], [role=menu], [data-more], aside");
      if (key === "Escape" && !isTaken) focusOn(player, { followed: undefined });
    };
    if (isFollowing) addEventListener("keydown", stop, true);
    return () => removeEventListener("keydown", stop, true);
  }, [isFollowing, player]);
}
