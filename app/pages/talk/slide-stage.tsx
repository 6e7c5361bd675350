import { useMedia } from "../../shared/ui/use-media.ts";
import { useRoom } from "../../views/picture/paint/use-room.ts";
import { Stage } from "../../views/story/stage/stage.tsx";
import { PICTURE_ROOMS, scaleFor } from "./picture-room.ts";
import css from "./slide.module.css";

/** The picture's margin below it, in pixels. */
const MARGIN = 8;

interface Props {
  /** An author has chosen the picture, so a long caption may make it smaller, but must not change it. */
  readonly keepsPicture: boolean;
  readonly inert: boolean;
}

export function SlideStage({ keepsPicture, inert }: Props) {
  const [measure, room] = useRoom();
  const { width, height } = PICTURE_ROOMS[useMedia("(orientation: portrait)") ? "portrait" : "landscape"];
  const least = { width: width / 16, height: (height + MARGIN + 1) / 16 };
  const sizes = {
    "--least-width": `${least.width}rem`,
    "--least-height": `${least.height}rem`,
    "--stage-scale": scaleFor(room, least),
  };
  return (
    <div className={css["stage"]} style={sizes} data-keeps-picture={keepsPicture ? "" : undefined} inert={inert}>
      <div ref={measure} className={css["extent"]} />
      <Stage />
    </div>
  );
}
