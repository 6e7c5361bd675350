import type { Edge } from "../../../../engine/api/replay.ts";
import css from "./scene-number.module.css";

const EDGE_SIGNS: Readonly<Record<Edge, string>> = { start: "‹", end: "›" };

interface Props {
  /** Null for a scene that a user's action has added. */
  readonly n: number | null;
  /** The title at either end of a user's story has a sign instead. */
  readonly edge?: Edge | undefined;
  readonly present?: boolean;
}

/** A scene's number, as shown in a list and on a timeline. */
export function SceneNumber({ n, edge, present = false }: Props) {
  return (
    <span className={css["disc"]} data-present={present ? "" : undefined}>
      {edge ? EDGE_SIGNS[edge] : (n ?? "+")}
    </span>
  );
}
