/** The dialog in which an operator describes a cluster, and starts it. */
import type { FormEvent } from "react";
import { flushSync } from "react-dom";
import type { RunConfig } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { startLab } from "../../../playback/live/start-lab.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import controls from "../../../shared/ui/controls.module.css";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { returnFocus } from "../../../shared/ui/focus.ts";
import { CLUSTER_MESSAGES } from "../cluster/messages.ts";
import { descriptionOf, problemsOf } from "./check.ts";
import { described, undescribed } from "./config.ts";
import css from "./describe.module.css";
import { PRESETS, withPreset } from "./draft.ts";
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

export default function DescribeDialog({ onClose }: { readonly onClose: () => void }) {
  const messages = useMessages(DESCRIBE_MESSAGES);
  const { close } = useMessages(CLUSTER_MESSAGES);
  const player = usePlayer();
  const { seed, config } = useRunState((state) => state.spec);
  const { work, setWork, discard, finish } = useDraft(config);
  const { draft } = work;
  const problems = problemsOf(draft, config);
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
    if (problems.size === 0) start(described(config, descriptionOf(draft)));
    else event.currentTarget.querySelector<HTMLElement>("input[aria-invalid=true]")?.focus();
  };

  return (
    <Dialog wide title={messages.heading} close={close} onClose={onClose}>
      <form className={css["form"]} onSubmit={submit}>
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
        <div className={css["buttons"]}>
          <Button type="submit" look="solid">
            {messages.start}
          </Button>
          {discard && <Button onClick={() => pressAndVanish(discard)}>{messages.discard}</Button>}
          {config.topology && <Button onClick={() => start(undescribed(config))}>{messages.reset}</Button>}
          <p className={controls["what"]}>
            {messages.newRun} {config.lab === undefined && messages.noServices}
          </p>
        </div>
      </form>
    </Dialog>
  );
}
