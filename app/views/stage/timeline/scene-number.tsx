import css from "./scene-number.module.css";

/** A scene's number, as shown in a list and on a timeline. A scene that a user's action has added has none. */
export function SceneNumber({ n, present = false }: { readonly n: number | null; readonly present?: boolean }) {
  return (
    <span className={css["disc"]} data-present={present ? "" : undefined}>
      {n ?? "+"}
    </span>
  );
}
