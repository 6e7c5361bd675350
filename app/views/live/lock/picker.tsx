/** Chooses the lock and its client program. A choice starts a new run with that program's defaults. */
import { DropdownMenu as Menu } from "radix-ui";
import { type Ref, use, useState } from "react";
import { pictureOfLock } from "../../../../engine/index.ts";
import {
  DECLARED,
  type LabConfig,
  withProgram,
  type DeclaredProgram,
  usualProgramOf,
} from "../../../../engine/api/lock-labs.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { leavesStack, startLab } from "../../../playback/live/start-lab.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { showsLayers } from "../../../playback/store/selectors.ts";
import { portalContainer } from "../../../shared/ui/landmark.ts";
import { variantName } from "../panels/lab/names.ts";
import { OnLeaveStack } from "./leave-stack.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import css from "./picker.module.css";

const MESSAGES = defineMessages({ en: { ownView: "own view" }, zh: { ownView: "独立视图" } });

const LOCKS = [...new Map(DECLARED.map(({ lock }) => [lock.id, lock])).values()];

const programsOf = (id: string) => DECLARED.filter(({ lock }) => lock.id === id);

/** Most locks cannot queue endlessly. A lab of such a lock remembers the pace for the next lock that can. */
const paceBefore = new WeakMap<LabConfig, LabConfig["params"]>();

function labFor(before: LabConfig, program: DeclaredProgram): LabConfig {
  const params = paceBefore.get(before) ?? before.params;
  const lab = withProgram({ ...before, params }, program);
  if (params.again && !lab.params.again) paceBefore.set(lab, params);
  return lab;
}

/** The picker is replaced together with its view, so the next one takes the focus. */
let isBeingReplaced = false;

function keepFocus(trigger: HTMLButtonElement | null): void {
  if (trigger === null || !isBeingReplaced) return;
  isBeingReplaced = false;
  trigger.focus({ preventScroll: true });
}

export function LockPicker({ isShort = false }: { readonly isShort?: boolean }) {
  const player = usePlayer();
  const lab = useRunState(({ spec }) => spec.config.lab);
  const isInPicture = useRunState(showsLayers);
  const onLeaveStack = use(OnLeaveStack);
  const choose = (next: LabConfig): void => {
    isBeingReplaced = leavesStack(readRunState(player.runId), next);
    if (isBeingReplaced) onLeaveStack(pictureOfLock(next.system) ? "picture" : "own-view");
    void startLab(player, next);
  };
  return lab === undefined ? null : (
    <LockMenu ref={keepFocus} lab={lab} isShort={isShort} isInPicture={isInPicture} onChange={choose} />
  );
}

interface MenuProps {
  readonly ref?: Ref<HTMLButtonElement>;
  readonly lab: LabConfig;
  /** The button shows only the lock's name. */
  readonly isShort?: boolean;
  /** The locks that would leave the picture are marked. */
  readonly isInPicture?: boolean;
  readonly onChange: (lab: LabConfig) => void;
}

export function LockMenu({ ref, lab, isShort = false, isInPicture = false, onChange }: MenuProps) {
  const language = useLanguage();
  const messages = useMessages(LOCK_MESSAGES);
  // Opening renders this again, because the menu's container does not exist yet during the first render.
  const [isOpen, setOpen] = useState(false);
  const choose = (program: DeclaredProgram | undefined): void => program && onChange(labFor(lab, program));
  const { find } = language;
  const locks = LOCKS.map(({ id, system, excludes }) => ({
    id,
    name: find(`lock.name.${id}`) ?? find(`lab.system.${id}`) ?? id,
    hint: find(`lock.hint.${id}`) ?? find(`lock.ordered.${id}`),
    system: messages.systems[system].name,
    remark: isInPicture && pictureOfLock(id) === undefined ? MESSAGES[language.lang].ownView : undefined,
    isLock: excludes !== false,
  })).toSorted((a, b) => Number(b.isLock) - Number(a.isLock));
  const groupOf = ({ isLock, system }: (typeof locks)[number]): string => (isLock ? system : messages.noLock);
  const current = locks.find(({ id }) => id === lab.system);
  return (
    <Menu.Root modal={false} open={isOpen} onOpenChange={setOpen}>
      <Menu.Trigger ref={ref} className={css["trigger"]} data-short={isShort ? "" : undefined}>
        <span className={isShort ? "sr-only" : css["label"]}>{messages.picker}</span>{" "}
        <span className={css["choice"]}>
          <b>
            {current === undefined
              ? find(`lab.system.${lab.system}`)
              : isShort || current.name.includes(current.system)
                ? current.name
                : `${current.system} · ${current.name}`}
          </b>{" "}
          <span className={isShort ? "sr-only" : css["label"]}>{variantName(language, lab.system, lab.variant)}</span>
        </span>
      </Menu.Trigger>
      <Menu.Portal container={portalContainer()}>
        <Menu.Content className={css["menu"]} align="start" sideOffset={4} collisionPadding={8} loop>
          <div>
            {[...new Set(locks.map(groupOf))].map((group) => (
              <Group
                key={group}
                title={group}
                entries={locks.filter((lock) => groupOf(lock) === group)}
                value={lab.system}
                onChange={(id) => choose(usualProgramOf(id))}
              />
            ))}
          </div>
          <Group
            title={messages.variant}
            entries={programsOf(lab.system).map(({ variant }) => ({
              id: variant,
              name: variantName(language, lab.system, variant),
            }))}
            value={lab.variant}
            onChange={(variant) => choose(programsOf(lab.system).find((one) => one.variant === variant))}
          />
        </Menu.Content>
      </Menu.Portal>
    </Menu.Root>
  );
}

interface GroupProps {
  readonly title: string;
  readonly entries: readonly {
    readonly id: string;
    readonly name: string;
    readonly hint?: string | null;
    readonly remark?: string | undefined;
  }[];
  readonly value: string;
  /** It is not called for the current entry, because that would discard the run. */
  readonly onChange: (id: string) => void;
}

function Group({ title, entries, value, onChange }: GroupProps) {
  if (entries.length === 0) return null;
  return (
    <Menu.RadioGroup aria-label={title} value={value} onValueChange={(id) => id === value || onChange(id)}>
      <Menu.Label className={css["group"]} aria-hidden>
        {title}
      </Menu.Label>
      {entries.map(({ id, name, hint, remark }) => (
        <Menu.RadioItem key={id} value={id} className={css["entry"]}>
          {hint === undefined ? (
            name
          ) : (
            <b>
              {name} {remark && <small>{remark}</small>}
            </b>
          )}{" "}
          {hint && <span>{hint}</span>}
        </Menu.RadioItem>
      ))}
    </Menu.RadioGroup>
  );
}
