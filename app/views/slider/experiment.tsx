/** The election experiment: the distribution of the time without a leader, beside the cluster of one of its runs. */
import { useStore } from "zustand";
import {
  activeLeader,
  DOWNTIME_MAX_MS,
  FAILOVER_FSYNC,
  FAILOVER_LATENCY,
  isCampaigning,
  NO_DOWNTIMES,
  serversAt,
} from "../../../engine/api/replay.ts";
import { useMessages } from "../../i18n/store.ts";
import type { SliderPlayback } from "../../playback/replay/controls.ts";
import { useReplayFrame, useReplayState } from "../../playback/replay/use.ts";
import { Stage } from "../story/stage/stage.tsx";
import { DowntimeChart, formatMs } from "./chart.tsx";
import css from "./slider.module.css";
import { SLIDER_MESSAGES } from "./messages.ts";

const inMs = (from: number, to: number): string => `${from / 1_000}–${to / 1_000}`;
const LATENCY_MS = inMs(FAILOVER_LATENCY.latencyMin, FAILOVER_LATENCY.latencyMax);
const FSYNC_MS = inMs(FAILOVER_FSYNC.fsyncMin, FAILOVER_FSYNC.fsyncMax);

export function Experiment({ player }: { readonly player: SliderPlayback }) {
  const messages = useMessages(SLIDER_MESSAGES);
  const { first } = useReplayState(({ chapter }) => chapter);
  const downtimes = useStore(player.slider, (slider) => slider.downtimes[first] ?? NO_DOWNTIMES);
  const rule = player.plot.spec.config.timerRule ?? "etcd";
  // A trial's seed is its number, counted from 1.
  const trial = player.plot.spec.seed - 1;
  const downtime = downtimes[rule][trial];
  const result =
    downtime === undefined
      ? "…"
      : downtime === null
        ? messages.stuck(DOWNTIME_MAX_MS / 1_000)
        : messages.took(formatMs(downtime));
  return (
    <div className={css["experiment"]}>
      <DowntimeChart
        downtimes={downtimes}
        selected={{ rule, trial }}
        selectedText={messages.rules[rule] + messages.colon + result}
        onSelect={(chosen) => void player.playTrial(chosen.rule, chosen.trial)}
      />
      <section className={css["trial"]} aria-label={messages.trial}>
        <b>{result}</b>
        <div inert>
          <Stage />
        </div>
        <Term />
      </section>
      <p>{messages.conditions(LATENCY_MS, FSYNC_MS)}</p>
    </div>
  );
}

function Term() {
  const messages = useMessages(SLIDER_MESSAGES);
  const { replay, at } = useReplayFrame();
  const [servers, leader] = [serversAt(replay, at), activeLeader(replay, at)];
  const term = Math.max(...servers.map((server) => server.term));
  const count = servers.filter((server) => isCampaigning(server) && server.term === term).length;
  return (
    <p>
      {leader
        ? messages.leads(leader.id, leader.term)
        : count > 0
          ? messages.campaigns(count, term)
          : messages.waits(term)}
    </p>
  );
}
