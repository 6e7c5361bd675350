/** Says what a staged incident does, then what it has cost, and offers its cure. */
import { useEffect, useState } from "react";
import type { Incident } from "../../../../engine/api/incidents.ts";
import {
  HARMS,
  hasHappened,
  hasHelped,
  type Side,
  type StagedIncident,
  type StagedRun,
} from "../../../../engine/api/staged-incidents.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { costOf, playBeside, playCure, shownSide, skipToCost } from "../../../playback/live/incidents.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { patchRunState } from "../../../playback/store/run-state.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Icon } from "../../../shared/ui/icon.tsx";
import { cureLabel, sizesOf } from "../../figure/cures.ts";
import { CostTable } from "./cost-table.tsx";
import css from "./incidents.module.css";
import { INCIDENT_MESSAGES } from "./messages.ts";

/** What the panel shows at one stage of an incident. */
interface Stage {
  readonly text: string;
  readonly costs?: readonly Incident[];
  readonly action?: readonly [label: string, run: () => Promise<void>];
}

/** The worker measures a run while it plays. */
function useCost(run: StagedRun | undefined): Incident | undefined {
  const player = usePlayer();
  const [known, setKnown] = useState<{ readonly run: StagedRun; readonly cost: Incident }>();
  useEffect(() => {
    if (run === undefined) return;
    costOf(player, run).then(
      (cost) => setKnown({ run, cost }),
      (error: unknown) => player.reportError(error),
    );
  }, [player, run]);
  return known?.run === run ? known?.cost : undefined;
}

function useStage(incident: StagedIncident, side: Side | null): Stage {
  const words = useMessages(INCIDENT_MESSAGES);
  const [player, lang] = [usePlayer(), useLang()];
  const { id, runs, isCured } = incident;
  const isLoading = useRunState(({ goal }) => goal !== null);
  const isOver = useRunState(({ headAt }) => headAt >= runs[side ?? 0].until);
  const without = useCost(side === null ? undefined : runs[0]);
  const cured = useCost(side !== null && isCured ? runs[1] : undefined);
  const told = words.incidents[id];
  const play = (which: Side) => () => playBeside(player, incident, which, words.sides);
  if (side === null) return { text: words.changed, action: [words.again, play(0)] };
  if (isLoading) return { text: words.measuring };
  if (!isOver)
    return { text: side === 0 ? told.fault : told.cured, action: [words.skip, () => skipToCost(player, runs[side])] };
  if (without === undefined || (isCured && cured === undefined)) return { text: words.measuring };
  if (!hasHappened(id, without)) {
    const sentences = [told.fault, words.spared[HARMS[id]], without.failed > 0 ? words.stillFailed : ""];
    return { text: sentences.join(" "), costs: [without] };
  }
  if (cured === undefined) {
    const label = cureLabel(incident, lang);
    return { text: told.fault, costs: [without], action: [label, () => playCure(player, incident, words.sides)] };
  }
  const other = side === 0 ? 1 : 0;
  return {
    text: hasHelped(id, without, cured) ? `${words.helped[HARMS[id]]} ${told.price}` : words.useless,
    costs: [without, cured],
    action: [words.show[other], play(other)],
  };
}

export default function IncidentPanel({ incident }: { readonly incident: StagedIncident }) {
  const words = useMessages(INCIDENT_MESSAGES);
  const { runId } = usePlayer();
  const side = useRunState(shownSide);
  const { text, costs, action } = useStage(incident, side);
  const run = incident.runs[side ?? 0];
  const { name } = words.incidents[incident.id];
  return (
    <section className={css["panel"]} aria-label={name} data-incident={incident.id}>
      <div className={css["words"]}>
        <p role="status">
          <strong>{side === 1 ? words.withCure(name) : name}</strong>{" "}
          <span>{incident.isOwn ? words.own : words.preset(sizesOf(run), run.config.preVote)}</span>
          <br />
          {text}
        </p>
        {action && (
          <Button look={costs?.length === 1 ? "solid" : undefined} onClick={() => void action[1]()}>
            {action[0]}
          </Button>
        )}
      </div>
      {costs && <CostTable costs={costs} />}
      <Button
        look="quiet"
        square
        aria-label={words.dismiss}
        onClick={() => patchRunState(runId, { incident: undefined })}
      >
        <Icon name="close" />
      </Button>
    </section>
  );
}
