import type { ViolationView } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { describeViolation } from "./violation.ts";

export default function ViolationLine({ violation }: { readonly violation: ViolationView }) {
  const language = useLanguage();
  return (
    <span>
      {language.text("invariants.one-violated")}: {describeViolation(language, violation)}
    </span>
  );
}
