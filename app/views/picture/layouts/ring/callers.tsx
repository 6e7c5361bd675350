import css from "../../paint/cards.module.css";
import { Marks } from "../../paint/paint.tsx";
import { boxStyle } from "../../paint/style.ts";
import type { RegisterScene } from "./scene.ts";

/** The cards of the register's clients. */
export function Callers({ scene }: { readonly scene: RegisterScene }) {
  return scene.faces.callers.map(({ id, label, box, marks }) => (
    <div key={id} className={css["card"]} style={boxStyle(box)} role="group" aria-label={label} data-client={id}>
      <Marks of={marks} within={box} />
    </div>
  ));
}
