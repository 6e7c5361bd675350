/** The dialog in which an operator describes a cluster, and starts it. */
import type { FormEvent } from "react";
import { flushSync } from "react-dom";
import type { RunConfig } from "../../../../engine/index.ts";
import { fitsOwnCluster, type IncidentId } from "../../../../engine/api/staged-incidents.ts";
import { useMessages } from "../../../i18n/store.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { startLab } from "../../../playback/live/start-lab.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import controls from "../../../shared/ui/controls.module.css";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { returnFocus } from "../../../shared/ui/focus.ts";
import { CLUSTER_MESSAGES } from "../cluster/messages.ts";
import { INCIDENT_MESSAGES } from "../incidents/messages.ts";
import { useStaging } from "../incidents/use-staging.ts";
import { descriptionOf, problemsOf } from "./check.ts";
import { described, undescribed } from "./config.ts";
import css from "./describe.module.css";
import { type Draft, draftOf, PRESETS, withPreset } from "./draft.ts";
import type { FieldsProps } from "./fields.ts";
import { Members } from "./members.tsx";
import { DESCRIBE_MESSAGES } from "./messages.ts";
import { SettingFields } from "./setting-fields.tsx";
import { SiteFields } from "./site-fields.tsx";
import { Tolerance } from "./tolerance.tsx";
import { useDraft } from "./use-draft.ts";

async function startRun(player: LivePlayback, seed: number, config: RunConfig): Promise<void> {
  if (config.lab) await startLab(player, config.lab);
  else if (await player.restart({ seed, config })) player.play();
}

/** For an action that removes its own button, and the keyboard's focus with it. */
function pressAndVanish(action: () => void): void {
  flushSync(action);
  returnFocus();
}

interface Props {
  /** The incident to play on the cluster. */
  readonly incident?: IncidentId;
  /** Another run's described cluster, to start from if this run has none. */
  readonly earlier?: RunConfig | undefined;
  readonly onClose: () => void;
}

/** A reader who has described no cluster starts from one on which the incident happens. */
function suggestedDraft(config: RunConfig, incident: IncidentId | undefined): Draft {
  const draft = draftOf(config);
  if (config.topology !== undefined) return draft;
  if (incident === "lost-site") return withPreset(draft, PRESETS[1]);
  return incident === "deaf-member" ? { ...draft, preVote: false } : draft;
}

export default function DescribeDialog({ incident, earlier, onClose }: Props) {
  const messages = useMessages(DESCRIBE_MESSAGES);
  const { close } = useMessages(CLUSTER_MESSAGES);
  const player = usePlayer();
  const { incidents, staging } = useMessages(INCIDENT_MESSAGES);
  const seed = useRunState(({ spec }) => spec.seed);
  // An earlier incident may have moved the run to an example cluster, or to its cure's.
  const config = useRunState((state) => (incident && state.incident?.base) ?? state.spec.config);
  const { work, setWork, discard, finish } = useDraft(config, suggestedDraft(earlier ?? config, incident));
  const { isStaging, stage, cancel } = useStaging(onClose);
  const { draft } = work;
  const problems = problemsOf(draft, config);
  const cluster = problems.size === 0 ? described(config, descriptionOf(draft)) : null;
  const misfit = incident && cluster && !fitsOwnCluster(incident, cluster) ? messages.misfit(incident) : null;
  const fields: FieldsProps = {
    draft,
    problemAt: (field) => {
      const problem = problems.get(field);
      return problem ? messages.problem(problem) : null;
    },
    onChange: (next) => setWork({ ...work, draft: next }),
  };
  const start = (next: RunConfig): void => {
    void startRun(player, seed, next);
    finish();
    onClose();
  };
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    // React passes the event on to a settings form that has opened this dialog.
    event.stopPropagation();
    if (cluster === null || misfit !== null)
      event.currentTarget.querySelector<HTMLElement>("input[aria-invalid=true], [data-misfit]")?.focus();
    else if (incident) stage(incident, cluster);
    else start(cluster);
  };

  return (
    <Dialog wide title={messages.heading} close={close} onClose={cancel}>
      <form className={css["form"]} onSubmit={submit}>
        {incident && (
          <p>
            <strong>{messages.willPlay(incidents[incident].name)}</strong> {incidents[incident].fault}
          </p>
        )}
        <div className={css["presets"]} role="group" aria-label={messages.presets}>
          {PRESETS.map((preset) => (
            <Button
              key={preset.sites}
              aria-pressed={preset.sites === draft.siteCount}
              onClick={() => fields.onChange(withPreset(draft, preset))}
            >
              {messages.preset(preset.sites)}
            </Button>
          ))}
        </div>
        <div className={css["columns"]}>
          <Members {...fields} work={work} onWork={setWork} />
          <div className={css["column"]}>
            <SiteFields {...fields} />
            <SettingFields {...fields} />
          </div>
        </div>
        <Tolerance draft={draft} />
        {misfit && (
          <p role="alert" tabIndex={-1} className={controls["problem"]} data-misfit>
            {misfit}
          </p>
        )}
        <div className={css["buttons"]}>
          <Button type="submit" look="solid">
            {incident ? messages.play : messages.start}
          </Button>
          {discard && <Button onClick={() => pressAndVanish(discard)}>{messages.discard}</Button>}
          {config.topology && !incident && <Button onClick={() => start(undescribed(config))}>{messages.reset}</Button>}
          <p className={controls["what"]} aria-live="polite">
            {isStaging ? staging : messages.newRun} {config.lab === undefined && messages.noServices}
          </p>
        </div>
      </form>
    </Dialog>
  );
}
