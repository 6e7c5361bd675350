import type { ViolationView } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useView } from "../../../playback/live/use.ts";
import { STATUS_MESSAGES } from "../../picture/headline/status-messages.ts";
import { describeViolation } from "../../picture/headline/violation.ts";

export default function ViolationLine({ violation }: { readonly violation: ViolationView }) {
  const language = useLanguage();
  const messages = useMessages(STATUS_MESSAGES);
  const topology = useView((view) => view.topology);
  return (
    <span>
      {messages.violated}: {describeViolation(language, violation, { topology })}
    </span>
  );
}
