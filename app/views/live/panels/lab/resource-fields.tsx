/** Chooses what the lock protects, and which requests that resource fences. */
import {
  FENCINGS,
  type Fencing,
  fencingOf,
  hasResource,
  type LabConfig,
  programOf,
  withFencing,
  withResource,
} from "../../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useText } from "../../../../i18n/use-text.ts";
import { Select } from "../../../../shared/ui/select.tsx";
import css from "./lab.module.css";
import { LAB_MESSAGES } from "./messages.ts";

const RESOURCES = ["counter", "file"] as const;

export interface LabFieldsProps {
  readonly lab: LabConfig;
  readonly onChange: (lab: LabConfig) => void;
}

export function ResourceFields({ lab, onChange }: LabFieldsProps) {
  const text = useText();
  const messages = useMessages(LAB_MESSAGES);
  const resource = lab.resource ?? "file";
  if (!lab.clients.some((_, i) => hasResource(programOf(lab, i)))) return null;
  return (
    <>
      <Select
        label={messages.resource}
        value={resource}
        options={RESOURCES.map((value) => ({ value, text: text(`lab.resource.${value}`) }))}
        onChange={(value) => onChange(withResource(lab, value as typeof resource))}
      />
      <Select
        label={messages.fence}
        value={fencingOf(lab)}
        options={FENCINGS.filter((value) => value !== "reads" || resource === "counter").map((value) => ({
          value,
          text: text(`lab.fence.${value}`),
        }))}
        onChange={(value) => onChange(withFencing(lab, value as Fencing))}
      />
      <p className={css["quiet"]}>{messages.fenceWhat}</p>
    </>
  );
}
