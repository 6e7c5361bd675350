import { useLanguage } from "../../../i18n/use-text.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { Headline } from "../sandbox/parts.tsx";
import css from "./controls.module.css";
import { headlineOf } from "../../stage/headline/headline.ts";

export function StoreHeadline() {
  const { title, detail } = headlineOf(useThrottledView(), useLanguage());
  return (
    <div className={css["headline"]}>
      <Headline title={title}>{detail}</Headline>
    </div>
  );
}
