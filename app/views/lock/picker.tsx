/** Chooses the lock and its client program. A choice starts a new run with that program's defaults. */
import { DECLARED, labRunConfig, withProgram } from "../../../engine/lab-stories.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { Select } from "../../shared/ui/select.tsx";
import { variantName } from "../panels/lab/names.ts";
import { LOCK_MESSAGES } from "./messages.ts";
import css from "./stage.module.css";

const LOCKS = [...new Map(DECLARED.map(({ lock }) => [lock.id, lock])).values()];

export function LockPicker() {
  const language = useLanguage();
  const messages = useMessages(LOCK_MESSAGES);
  const player = usePlayer();
  const { seed, config } = useRunState((state) => state.spec);
  const { lab } = config;
  if (lab === undefined) return null;
  const start = async (id: string, variant: string): Promise<void> => {
    const programs = DECLARED.filter(({ lock }) => lock.id === id);
    const program = programs.find((one) => one.variant === variant) ?? programs[0];
    if (program === undefined) return;
    player.setSpeed(1);
    if (await player.restart({ seed, config: labRunConfig(withProgram(lab, program)) })) player.play();
  };
  const locks = LOCKS.map(({ id, system, excludes }) => ({
    value: id,
    text: language.find(`lab.system.${id}`) ?? id,
    group: excludes === false ? messages.noLock : messages.systems[system].name,
  })).toSorted((a, b) => Number(a.group === messages.noLock) - Number(b.group === messages.noLock));
  const variants = DECLARED.filter(({ lock }) => lock.id === lab.system).map(({ variant }) => ({
    value: variant,
    text: variantName(language, lab.system, variant),
  }));
  return (
    <div className={css["picker"]}>
      <Select
        bare
        label={messages.picker}
        value={lab.system}
        options={locks}
        onChange={(id) => void start(id, lab.variant)}
      />
      <Select
        bare
        label={messages.variant}
        value={lab.variant}
        options={variants}
        onChange={(variant) => void start(lab.system, variant)}
      />
    </div>
  );
}
