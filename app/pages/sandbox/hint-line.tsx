import { useText } from "../../i18n/use-text.ts";
import { useMedia } from "../../shared/ui/use-media.ts";
import css from "./pages.module.css";

/** A one-line hint about the stage's gestures. */
export function HintLine() {
  const text = useText();
  const coarse = useMedia("(pointer: coarse)");
  return <p className={css["hint"]}>{text(coarse ? "stage.hint.touch" : "stage.hint")}</p>;
}
