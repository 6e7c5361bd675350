import { invariantsOf } from "../../../engine/index.ts";
import { useText } from "../../i18n/use-text.ts";
import { useView, useRunState } from "../../playback/live/use.ts";
import css from "./rules.module.css";

/** A one-line indicator of whether all invariants hold, and how many rules are disabled. */
export function InvariantStatus() {
  const text = useText();
  const count = useRunState(({ spec }) => invariantsOf(spec.config).length);
  const broken = useView(({ violation }) => (violation === null ? undefined : ""));
  const off = useView(({ settings }) => settings.broken.length);
  return (
    <span className={css["status"]} data-broken={broken}>
      <i className={css["dot"]} data-broken={broken} aria-hidden />
      {broken === undefined ? text("invariants.all-hold", { count }) : text("invariants.one-violated")}{" "}
      {off === 0 ? null : <span className={css["offChip"]}>{text("rules.off-count", { count: off })}</span>}
    </span>
  );
}
