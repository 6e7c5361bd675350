/** How far one put has come on each server: its log, its disk and its store. */
import { logOf, serversAt, type ServerSnapshot, storeAt } from "../../../../../engine/replay.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useReplayFrame } from "../../../../playback/replay/use.ts";
import css from "./cluster-data.module.css";
import { CLUSTER_MESSAGES } from "./messages.ts";
import { useHighlight } from "../use-highlight.ts";

const STAGES = ["proposed", "durable", "applied"] as const;

export function PutProgress() {
  const strings = useMessages(CLUSTER_MESSAGES);
  const { replay, at } = useReplayFrame();
  const highlighted = useHighlight();
  const way = storeAt(replay, "way", at);
  const counts = way.some(({ stage }) => stage === "committed");
  const writes = (server: ServerSnapshot, when: number): number =>
    logOf(server, replay, when).cells.filter(({ kind }) => kind === "write").length;
  const has = (server: ServerSnapshot, stage: (typeof STAGES)[number]): boolean =>
    stage === "proposed"
      ? writes(server, at) > writes(server, 0)
      : way.some((step) => step.stage === stage && step.process === server.id);
  return (
    <table className={css["progress"]} data-highlighted={highlighted("keys")}>
      <thead>
        <tr>
          <th>{strings.thePut}</th>
          {STAGES.map((stage) => (
            <th key={stage}>{strings.way[stage]}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {serversAt(replay, at).map((server) => (
          <tr key={server.id}>
            <th scope="row">{server.id}</th>
            {STAGES.map((stage) => (
              <td key={stage}>
                {has(server, stage) ? (
                  <b data-is={counts ? "committed" : "open"} aria-hidden>
                    ✓
                  </b>
                ) : null}
                <span className="sr-only">{has(server, stage) ? strings.yes : strings.notYet}</span>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
