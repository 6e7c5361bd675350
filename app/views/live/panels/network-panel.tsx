import { type ReactNode, useEffect, useRef, useState } from "react";
import { type LinkQuality, type Micros, MS, nameOf, type ProcessId, usualQuality } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useView, useRunState } from "../../../playback/live/use.ts";
import { memberIds } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Range } from "../../../shared/ui/field.tsx";
import { formatSpan } from "../../../i18n/span.ts";
import { joins, slowDiskCommand, slowLinkCommands } from "../../../playback/store/slowing.ts";
import { Select } from "../../../shared/ui/select.tsx";
import { ProcessName, useMemberNamer } from "../process-name.tsx";
import { PANEL_MESSAGES } from "./messages.ts";
import css from "./panels.module.css";

/** Debounces the sliders, so that one drag is one command. */
const DEBOUNCE_MS = 180;
/** In milliseconds. */
const LATENCY = { min: 1, max: 300, step: 1 };
/** In millionths. */
const PROBABILITY = { min: 0, max: 500_000, step: 5_000 };
const PROBABILITIES = ["lossPerMillion", "duplicatePerMillion", "reorderPerMillion"] as const;

/** The Network panel: latency, loss, duplication and reordering between members, and the cut links. */
export default function NetworkPanel() {
  const language = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const player = usePlayer();
  const shown = useView((view) => view.network);
  const cuts = useView((view) => view.cuts);
  const [draft, setDraft] = useState<LinkQuality | null>(null);
  const timer = useRef<number | undefined>(undefined);
  useEffect(() => () => window.clearTimeout(timer.current), []);
  const quality = draft ?? shown;

  const change = (part: Partial<LinkQuality>): void => {
    const next = { ...quality, ...part };
    setDraft(next);
    window.clearTimeout(timer.current);
    timer.current = window.setTimeout(() => {
      void player.dispatch({ type: "network", quality: next }).finally(() => setDraft(null));
    }, DEBOUNCE_MS);
  };
  return (
    <div className={css["panel"]}>
      <div className={css["sliders"]}>
        <Range
          label={messages.networkLatencyMin}
          {...LATENCY}
          value={quality.latencyMin / MS}
          valueText={language.millis(quality.latencyMin)}
          onChange={(ms) => change({ latencyMin: ms * MS, latencyMax: Math.max(ms * MS, quality.latencyMax) })}
        />
        <Range
          label={messages.networkLatencyMax}
          {...LATENCY}
          value={quality.latencyMax / MS}
          valueText={language.millis(quality.latencyMax)}
          onChange={(ms) => change({ latencyMax: ms * MS, latencyMin: Math.min(ms * MS, quality.latencyMin) })}
        />
        {PROBABILITIES.map((name) => (
          <Range
            key={name}
            label={messages[name]}
            {...PROBABILITY}
            value={quality[name]}
            valueText={language.percent(quality[name])}
            onChange={(value) => change({ [name]: value })}
          />
        ))}
      </div>
      <p className={css["quiet"]}>{messages.networkLive}</p>
      <SiteLatencies />
      <SlowSection />
      <h3>{messages.networkLinks}</h3>
      {cuts.size === 0 ? <p className={css["quiet"]}>{messages.networkNoCuts}</p> : null}
      <ul className={css["cuts"]}>
        {[...cuts].map((link) => (
          <CutLink key={link} link={link} />
        ))}
      </ul>
    </div>
  );
}

/** The sliders cannot make a link faster than the distance between its sites. */
function SiteLatencies(): ReactNode {
  const language = useLanguage();
  const { networkSites, networkSitePair } = PANEL_MESSAGES[language.lang];
  const sites = useView(({ topology }) => topology.sites);
  const pairs = sites.flatMap(({ name, latencies }) =>
    latencies.map((latency, i) => networkSitePair(sites[i]?.name ?? "", name, language.millis(latency))),
  );
  return pairs.length === 0 ? null : <p className={css["quiet"]}>{networkSites(language.list(pairs))}</p>;
}

function CutLink({ link }: { readonly link: string }): ReactNode {
  const messages = useMessages(PANEL_MESSAGES);
  const player = usePlayer();
  const [from, to] = link.split(">") as [ProcessId, ProcessId];
  const sender = useView((view) => nameOf(view, from));
  const receiver = useView((view) => nameOf(view, to));
  return (
    <li>
      <span>
        <ProcessName id={from} form="title" /> → <ProcessName id={to} form="title" />
      </span>
      <Button
        look="quiet"
        aria-label={messages.networkReconnectLabel(sender, receiver)}
        onClick={() => void player.dispatch({ type: "mend", links: [{ from, to }] })}
      >
        {messages.networkReconnect}
      </Button>
    </li>
  );
}

const FSYNCS_MS = [20, 100, 500, 1_000, 4_000, 15_000, 60_000, 3_600_000];
const LATENCIES_MS = [50, 100, 200, 500, 1_000, 3_000, 10_000];

function SlowSection() {
  const messages = useMessages(PANEL_MESSAGES);
  const members = useView(memberIds);
  return (
    <>
      <h3>{messages.slowHeading}</h3>
      <SlowDisk members={members} />
      <SlowLink members={members} />
    </>
  );
}

function SlowDisk({ members }: { readonly members: readonly ProcessId[] }) {
  const messages = useMessages(PANEL_MESSAGES);
  const player = usePlayer();
  const defaults = useRunState(({ spec }) => spec.config.disk);
  const disks = useView(({ slow }) => slow.disks);
  const [chosen, setChosen] = useState<string | null>(null);
  const name = useMemberNamer("title");
  const id = members.find((member) => member === (chosen ?? disks[0]?.id)) ?? members[0];
  if (id === undefined) return null;
  return (
    <div className={css["sliders"]}>
      <Select
        label={messages.slowDisk}
        value={id}
        options={members.map((value) => ({ value, text: name(value) }))}
        onChange={setChosen}
      />
      <LatencySelect
        label={messages.slowDiskLatency}
        choicesMs={FSYNCS_MS.filter((ms) => ms * MS > defaults.fsyncMax)}
        latency={disks.find((disk) => disk.id === id)?.takes ?? null}
        onChange={(latency) => {
          setChosen(id);
          void player.dispatch(slowDiskCommand(latency, id, defaults));
        }}
      />
    </div>
  );
}

function SlowLink({ members }: { readonly members: readonly ProcessId[] }) {
  const messages = useMessages(PANEL_MESSAGES);
  const player = usePlayer();
  const defaults = useView((view) => view.network);
  const links = useView(({ slow }) => slow.links);
  const [chosen, setChosen] = useState("");
  const name = useMemberNamer("title");
  const pairs = members.flatMap((from, i) =>
    members.slice(i + 1).map((to) => ({ from, to, value: `${from} – ${to}` })),
  );
  const pair = pairs.find(({ value }) => value === chosen) ?? pairs[0];
  const usual = useView((view) => (pair ? usualQuality(view, pair).latencyMax : 0));
  if (pair === undefined) return null;
  return (
    <div className={css["sliders"]}>
      <Select
        label={messages.slowLink}
        value={pair.value}
        options={pairs.map(({ from, to, value }) => ({ value, text: `${name(from)} – ${name(to)}` }))}
        onChange={setChosen}
      />
      <LatencySelect
        label={messages.slowLinkLatency}
        choicesMs={LATENCIES_MS.filter((ms) => ms * MS > usual)}
        latency={links.find((link) => joins(link, pair.from, pair.to))?.takes ?? null}
        onChange={(latency) => {
          for (const command of slowLinkCommands(latency, pair, defaults)) void player.dispatch(command);
        }}
      />
    </div>
  );
}

interface LatencySelectProps {
  readonly label: string;
  readonly choicesMs: readonly number[];
  /** Null means the default. A story or link may have set a value that is not in the list. */
  readonly latency: Micros | null;
  readonly onChange: (latency: Micros | null) => void;
}

function LatencySelect({ label, choicesMs, latency, onChange }: LatencySelectProps) {
  const language = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const spans = new Set([0, latency ?? 0, ...choicesMs.map((ms) => ms * MS)].toSorted((a, b) => a - b));
  const options = Array.from(spans, (span) => ({
    value: String(span),
    text: span === 0 ? messages.slowDefault : formatSpan(language, span),
  }));
  return (
    <Select {...{ label, options }} value={String(latency ?? 0)} onChange={(span) => onChange(Number(span) || null)} />
  );
}
