import css from "./page.module.css";

/** A scene's number: the same in the prose, on the stage and on the timeline. */
export function Disc({ n, present = false }: { readonly n: number; readonly present?: boolean }) {
  return (
    <span className={css["disc"]} data-present={present ? "" : undefined}>
      {n}
    </span>
  );
}
