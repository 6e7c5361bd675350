import { invariantsOf } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useView, useRunState } from "../../../playback/live/use.ts";
import css from "./rules.module.css";
import { STATUS_MESSAGES } from "../../picture/headline/status-messages.ts";

/** A one-line indicator of whether all invariants hold, and how many rules are disabled. */
export function InvariantStatus() {
  const messages = useMessages(STATUS_MESSAGES);
  const count = useRunState(({ spec }) => invariantsOf(spec.config).length);
  const broken = useView(({ violation }) => (violation === null ? undefined : ""));
  const off = useView(({ settings }) => settings.broken.length);
  return (
    <span className={css["status"]} data-broken={broken}>
      <i className={css["dot"]} data-broken={broken} aria-hidden />
      {broken === undefined ? messages.allHold(count) : messages.violated}{" "}
      {off === 0 ? null : <span className={css["offChip"]}>{messages.rulesOffCount(off)}</span>}
    </span>
  );
}
