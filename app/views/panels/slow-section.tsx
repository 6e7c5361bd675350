import { useState } from "react";
import { type Micros, MS, type ProcessId } from "../../../engine/index.ts";
import { formatSpan } from "../../i18n/span.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { memberIds, network as networkOf } from "../../playback/store/selectors.ts";
import { slowDiskCommand, joins, slowLinkCommands } from "../../playback/store/slowing.ts";
import { useView, useWorld } from "../../playback/store/use.ts";
import { Select } from "../../shared/ui/select.tsx";
import css from "./panels.module.css";

const FSYNCS_MS = [20, 100, 500, 1_000, 4_000, 15_000, 60_000, 3_600_000];
const LATENCIES_MS = [50, 100, 200, 500, 1_000, 3_000, 10_000];

/** The controls that slow down one disk or one link. */
export function SlowSection() {
  const { text } = useLanguage();
  const members = useView(memberIds);
  return (
    <>
      <h3>{text("slow.heading")}</h3>
      <SlowDisk members={members} />
      <SlowLink members={members} />
    </>
  );
}

function SlowDisk({ members }: { readonly members: readonly ProcessId[] }) {
  const { text } = useLanguage();
  const player = usePlayer();
  const usual = useWorld(({ spec }) => spec.config.disk);
  const disks = useView(({ slow }) => slow.disks);
  const [chosen, setChosen] = useState<string | null>(null);
  const id = members.find((member) => member === (chosen ?? disks[0]?.id)) ?? members[0];
  if (id === undefined) return null;
  return (
    <div className={css["sliders"]}>
      <Select label={text("slow.disk")} value={id} options={members.map(option)} onChange={setChosen} />
      <Takes
        label={text("slow.disk.takes")}
        offered={FSYNCS_MS.filter((ms) => ms * MS > usual.fsyncMax)}
        takes={disks.find((disk) => disk.id === id)?.takes ?? null}
        onChange={(takes) => {
          setChosen(id);
          void player.dispatch(slowDiskCommand(takes, id, usual));
        }}
      />
    </div>
  );
}

function SlowLink({ members }: { readonly members: readonly ProcessId[] }) {
  const { text } = useLanguage();
  const player = usePlayer();
  const usual = useView(networkOf);
  const links = useView(({ slow }) => slow.links);
  const [chosen, setChosen] = useState("");
  const pairs = members.flatMap((from, i) => members.slice(i + 1).map((to) => ({ from, to, name: `${from} – ${to}` })));
  const pair = pairs.find(({ name }) => name === chosen) ?? pairs[0];
  if (pair === undefined) return null;
  return (
    <div className={css["sliders"]}>
      <Select
        label={text("slow.link")}
        value={pair.name}
        options={pairs.map(({ name }) => option(name))}
        onChange={setChosen}
      />
      <Takes
        label={text("slow.link.takes")}
        offered={LATENCIES_MS.filter((ms) => ms * MS > usual.latencyMax)}
        takes={links.find((link) => joins(link, pair.from, pair.to))?.takes ?? null}
        onChange={(takes) => {
          for (const command of slowLinkCommands(takes, pair, usual)) void player.dispatch(command);
        }}
      />
    </div>
  );
}

interface TakesProps {
  readonly label: string;
  /** In milliseconds. */
  readonly offered: readonly number[];
  /** Null means the default. A story or link may have set a value that is not in the list. */
  readonly takes: Micros | null;
  readonly onChange: (takes: Micros | null) => void;
}

function Takes({ label, offered, takes, onChange }: TakesProps) {
  const language = useLanguage();
  const spans = new Set([0, takes ?? 0, ...offered.map((ms) => ms * MS)].toSorted((a, b) => a - b));
  const options = Array.from(spans, (span) => ({
    value: String(span),
    text: span === 0 ? language.text("slow.usual") : formatSpan(language, span),
  }));
  return (
    <Select {...{ label, options }} value={String(takes ?? 0)} onChange={(span) => onChange(Number(span) || null)} />
  );
}

function option(name: string) {
  return { value: name, text: name };
}
