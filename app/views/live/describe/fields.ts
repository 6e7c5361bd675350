/** What the parts of the form share. */
import { useMessages } from "../../../i18n/store.ts";
import type { Field } from "./check.ts";
import { type Draft, sitesIn } from "./draft.ts";
import { DESCRIBE_MESSAGES } from "./messages.ts";

export interface FieldsProps {
  readonly draft: Draft;
  readonly problemAt: (field: Field) => string | null;
  readonly onChange: (draft: Draft) => void;
}

/** A site whose name is empty goes by its number. */
export function useSiteTitles(draft: Draft): string[] {
  const { siteName } = useMessages(DESCRIBE_MESSAGES);
  return sitesIn(draft).map((name, i) => (name === "" ? siteName(i + 1) : name));
}
