/** Runs the same search on a second lock, and shows the two report cards side by side. */
import { useMemo } from "react";
import { present } from "../../../engine/index.ts";
import { type PlacedCell, reportCardOf } from "../../../engine/api/fault-search.ts";
import { DECLARED, declarationOf, type LabConfig, withProgram } from "../../../engine/api/lock-labs.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { Select } from "../../shared/ui/select.tsx";
import { programName } from "../../views/live/panels/lab/names.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import { Progress } from "./progress.tsx";
import css from "./report-card.module.css";
import { ReportCard, type Selection } from "./report-card.tsx";
import { type LabSpec, specFor, useSearch } from "./search.ts";

interface PickerProps {
  readonly lab: LabConfig;
  /** A program's id, or an empty string. */
  readonly value: string;
  readonly onChange: (program: string) => void;
}

export function CompareWith({ lab, value, onChange }: PickerProps) {
  const [messages, language] = [useMessages(SEARCH_MESSAGES), useLanguage()];
  const options = DECLARED.filter(
    ({ id, observes }) => observes === undefined && (id === value || id !== `${lab.system}-${lab.variant}`),
  ).map(({ id, lock, variant }) => ({ value: id, text: programName(language, lock.id, variant) }));
  return (
    <Select
      {...{ value, onChange }}
      label={messages.compareWith}
      options={[{ value: "", text: messages.nothing }, ...options]}
    />
  );
}

interface Props {
  readonly spec: LabSpec;
  readonly card: readonly PlacedCell[];
  readonly other: string;
  readonly isDue: boolean;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection) => void;
}

export function ComparedCards({ spec, card, other, isDue, ...choosing }: Props) {
  const [messages, language] = [useMessages(SEARCH_MESSAGES), useLanguage()];
  const otherSpec = useMemo(
    () => specFor(spec, withProgram(spec.config.lab, present(declarationOf(other), other))),
    [spec, other],
  );
  const [search, { singles }, results] = useSearch(otherSpec, isDue);
  const otherCard = useMemo(() => (results === null ? [] : reportCardOf(results)), [results]);
  const about = ({ config: { lab } }: LabSpec) => ({ lab, caption: programName(language, lab.system, lab.variant) });
  const differences = card.filter(({ verdict }, i) => verdict !== otherCard[i]?.verdict).length;
  return (
    <>
      <div className={css["pair"]}>
        <ReportCard {...choosing} {...about(spec)} card={card} beside={otherCard} />
        <ReportCard {...choosing} {...about(otherSpec)} card={otherCard} beside={card} />
      </div>
      {singles.status === "done" ? (
        <p role="status">
          {messages.differences(differences)} {messages.hasDefaults}
        </p>
      ) : (
        <Progress pass={singles} onCancel={() => search.cancel()} onRestart={() => search.start("singles")} />
      )}
    </>
  );
}
