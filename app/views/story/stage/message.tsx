/** A message in flight between two servers, with its label. */
import { clampedRatio, type ReplayMessage } from "../../../../engine/replay.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import css from "./message.module.css";
import type { Ring } from "./ring.ts";
import { entryIn } from "./server-state.ts";

/** Loaded with the first message, to keep it out of the first page's scripts. */
let placer: Promise<typeof import("./label-placement.ts")> | undefined;

export function Message({ message: sent, ring }: { readonly message: ReplayMessage; readonly ring: Ring }) {
  const { trips, lang } = useStoryStrings();
  const labels: Readonly<Record<string, string>> = trips;
  const { at, replay } = useReplayFrame();
  const point = ring.between(sent.from, sent.to, clampedRatio(at - sent.at, sent.duration));
  if (point === null || (replay.programs.length > 0 && (sent.kind === "request" || sent.kind === "response")))
    return null;
  const entry = entryIn(sent, replay, lang);
  return (
    <span
      className={css["message"]}
      data-kind={entry === undefined ? sent.kind : "entry"}
      style={{ left: point.x, top: point.y }}
      aria-hidden
    >
      <i style={{ rotate: `${point.angle}rad` }} />
      <b
        ref={(label) =>
          void (placer ??= import("./label-placement.ts")).then(
            (loaded) => loaded.placeLabel(label, point, sent, ring),
            () => null,
          )
        }
      >
        {entry ?? labels[sent.kind]}
      </b>
    </span>
  );
}
