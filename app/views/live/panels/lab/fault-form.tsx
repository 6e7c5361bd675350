/** A form that injects a fault into one process: isolating it, or skewing its clock. */
import { type FormEvent, useState } from "react";
import { clientName, type Command, type LabConfig, type ProcessId, SECOND } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../../playback/live/use.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { Range } from "../../../../shared/ui/field.tsx";
import { Select } from "../../../../shared/ui/select.tsx";
import { useMemberNamer } from "../../process-name.tsx";
import css from "./lab.module.css";
import { LAB_MESSAGES } from "./messages.ts";

const FAULT_KINDS = ["cut-off", "reconnect", "clock-ahead", "clock-back", "clock-rate"] as const;
type FaultKind = (typeof FAULT_KINDS)[number];

interface LinkEnds {
  readonly from: ProcessId;
  readonly to: ProcessId;
}

export function FaultForm({ lab }: { readonly lab: LabConfig }) {
  const { number } = useLanguage();
  const messages = useMessages(LAB_MESSAGES);
  const player = usePlayer();
  const cuts = useView((view) => view.cuts);
  const name = useMemberNamer("title");
  const servers = Array.from({ length: lab.servers }, (_, i) => `n${i + 1}` as ProcessId);
  const clients = lab.clients.map((_, i) => `c${i + 1}` as ProcessId);
  const all = [...clients, ...servers];
  const [chosen, setChosen] = useState<ProcessId>("c1" as ProcessId);
  const [kind, setKind] = useState<FaultKind>("cut-off");
  const [seconds, setSeconds] = useState(60);
  const [percent, setPercent] = useState(150);
  const process = all.includes(chosen) ? chosen : (all[0] as ProcessId);
  const links = all
    .filter((other) => other !== process)
    .flatMap((other): LinkEnds[] => [
      { from: process, to: other },
      { from: other, to: process },
    ]);
  const isCut = ({ from, to }: LinkEnds): boolean => cuts.has(`${from}>${to}`);
  const command = (): Command => {
    switch (kind) {
      case "cut-off":
        return { type: "cut", links: links.filter((link) => !isCut(link)) };
      case "reconnect":
        return { type: "mend", links: links.filter(isCut) };
      case "clock-ahead":
        return { type: "clock", process, driftPpm: 0, jumpUs: seconds * SECOND };
      case "clock-back":
        return { type: "clock", process, driftPpm: 0, jumpUs: -seconds * SECOND };
      case "clock-rate":
        return { type: "clock", process, driftPpm: (percent - 100) * 10_000, jumpUs: 0 };
    }
  };
  const isPossible = kind === "cut-off" ? !links.every(isCut) : kind === "reconnect" ? links.some(isCut) : true;
  const inject = (event: FormEvent): void => {
    event.preventDefault();
    if (isPossible) void player.dispatch(command());
  };
  return (
    <form className={css["setup"]} aria-label={messages.fault} onSubmit={inject}>
      <h3>{messages.fault}</h3>
      <Select
        label={messages.faultProcess}
        value={process}
        options={all.map((id) => ({
          value: id,
          text: clients.includes(id) ? messages.faultClient(clientName(id)) : messages.faultServer(name(id)),
        }))}
        onChange={(id) => setChosen(id as ProcessId)}
      />
      <Select
        label={messages.faultKind}
        value={kind}
        options={FAULT_KINDS.map((id) => ({ value: id, text: messages.faultName[id] }))}
        onChange={(id) => setKind(FAULT_KINDS.find((known) => known === id) ?? "cut-off")}
      />
      {kind === "clock-ahead" || kind === "clock-back" ? (
        <Range
          label={messages.faultBy}
          value={seconds}
          min={0.5}
          max={120}
          step={0.5}
          valueText={messages.seconds(number(seconds, 1))}
          onChange={setSeconds}
        />
      ) : null}
      {kind === "clock-rate" ? (
        <Range
          label={messages.faultRate}
          value={percent}
          min={50}
          max={200}
          step={5}
          valueText={`${number(percent / 100, 2)} ×`}
          onChange={setPercent}
        />
      ) : null}
      <div>
        <Button type="submit" disabled={!isPossible}>
          {messages.faultInject}
        </Button>
      </div>
    </form>
  );
}
