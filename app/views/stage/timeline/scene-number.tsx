import css from "./scene-number.module.css";

/** A scene's number, as shown in the text, on the stage and on the timeline. */
export function SceneNumber({ n, present = false }: { readonly n: number; readonly present?: boolean }) {
  return (
    <span className={css["disc"]} data-present={present ? "" : undefined}>
      {n}
    </span>
  );
}
