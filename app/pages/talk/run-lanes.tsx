import { type ReactNode, useMemo } from "react";
import { lengthOf } from "../../../engine/replay.ts";
import { lanesOf } from "../../views/story/timeline/bands.ts";
import { Lanes } from "../../views/story/timeline/lanes.tsx";
import { useTelling } from "../../playback/replay/use.ts";
import { useWords } from "../../views/story/strings.ts";
import "../../shared/ui/css.ts";
import css from "./slide.module.css";

/** The chapter's main lanes with the playhead, and no ruler. */
export function RunLanes({ children }: { readonly children?: ReactNode }) {
  const words = useWords();
  const film = useTelling((telling) => telling.film);
  const lanes = useMemo(() => lanesOf(film, words), [film, words]);
  const main = lanes.filter((lane) => lane.main).length;
  return (
    <div className={css["lanes"]} data-all={main === 0 ? "" : undefined} style={{ "--lanes": main || lanes.length }}>
      <Lanes />
      <Ahead />
      {children}
    </div>
  );
}

function Ahead() {
  const passed = useTelling(({ watched, ruler }) => watched / lengthOf(ruler));
  return (
    <div className={css["ahead"]}>
      <i style={{ translate: `${100 * passed}%` }} />
    </div>
  );
}
