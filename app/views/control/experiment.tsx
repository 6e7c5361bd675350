/** The election experiment: the distribution of the time without a leader, beside the cluster of one of its runs. */
import { useStore } from "zustand";
import { present } from "../../../engine/index.ts";
import { activeLeader, DOWNTIME_MAX_MS, isCampaigning, serversAt } from "../../../engine/replay.ts";
import { useMessages } from "../../i18n/store.ts";
import type { ControlPlayback } from "../../playback/replay/controls.ts";
import { useReplayFrame, useReplayState } from "../../playback/replay/use.ts";
import { Servers } from "../story/stage/servers.tsx";
import { DowntimeChart, formatMs } from "./chart.tsx";
import css from "./control.module.css";
import { CONTROL_MESSAGES } from "./messages.ts";

const NONE = [] as const;

export function Experiment({ player }: { readonly player: ControlPlayback }) {
  const messages = useMessages(CONTROL_MESSAGES);
  const { first } = useReplayState(({ chapter }) => chapter);
  const downtimes = useStore(player.slider, (slider) => slider.downtimes[first] ?? NONE);
  const { values } = player.control;
  const nameOf = (index: number): string =>
    messages.range(present(values[0], "a value").value, present(values.at(index), "a value").value);
  // A trial's seed is its number, counted from 1.
  const trial = player.plot.spec.seed - 1;
  const downtime = downtimes[trial];
  const result =
    downtime === undefined
      ? "…"
      : downtime === null
        ? messages.stuck(DOWNTIME_MAX_MS / 1_000)
        : messages.took(formatMs(downtime));
  const baseline = { name: nameOf(-1), downtimes: player.control.downtimes?.baseline ?? NONE };
  return (
    <div className={css["experiment"]}>
      <DowntimeChart
        current={{ name: nameOf(first), downtimes }}
        baseline={first === values.length - 1 ? null : baseline}
        selected={trial}
        selectedText={result}
        onSelect={(chosen) => void player.playTrial(chosen)}
      />
      <section className={css["trial"]} aria-label={messages.trial}>
        <b>{result}</b>
        <div inert data-servers="many">
          <Servers open />
        </div>
        <Term />
      </section>
    </div>
  );
}

function Term() {
  const messages = useMessages(CONTROL_MESSAGES);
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
