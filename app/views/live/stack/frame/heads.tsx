/** The menus in the headings of the live picture: the lock, what it protects, and the member whose store is shown. */
import { useLanguage } from "../../../../i18n/use-text.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { Masked, Select } from "../../../../shared/ui/select.tsx";
import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { STACK_MESSAGES } from "../../../picture/model/messages.ts";
import { type Flourish, useFlourish } from "../../../picture/paint/motion.ts";
import { protectedResource } from "../../../picture/scene/resource.ts";
import type { Scene } from "../../../picture/scene.ts";
import { flag } from "../../../picture/paint/style.ts";
import { AfterStart } from "../../after-start.tsx";
import type { LayerProps } from "../use-layers.ts";
import { lockNameOf } from "./lock-name.ts";
import { LIVE_MESSAGES } from "./messages.ts";
import { chooseCard } from "./use-incident.ts";
import css from "./view.module.css";

const LockPicker = lazyPanel(async () => ({ default: (await import("../../lock/picker.tsx")).LockPicker }));

const FencingControl = lazyPanel(async () => ({
  default: (await import("../../lock/fencing-control.tsx")).FencingControl,
}));

const useIsOwnProgram = (): boolean => useRunState(({ spec }) => spec.config.lab?.source !== undefined);

export function useLockName(): string {
  const language = useLanguage();
  const system = useRunState(({ spec }) => spec.config.lab?.system);
  return useIsOwnProgram() ? LIVE_MESSAGES[language.lang].ownProgram : lockNameOf(system, language);
}

const SWELL: Flourish = {
  keyframes: [{ transform: "scale(1)" }, { transform: "scale(1.12)" }, { transform: "scale(1)" }],
  options: { duration: 450 },
};

/** A user's program decides its lock and its fencing by itself. */
export function ClientsMenus({ scene: { view, head, language } }: { readonly scene: Scene }) {
  const messages = LIVE_MESSAGES[language.lang];
  const resource = protectedResource(view);
  const isOwn = useIsOwnProgram();
  const lock = useLockName();
  const swelling = useFlourish<HTMLDivElement>(resource?.writes.at(-1)?.event, SWELL);
  const { name, state, isDamaged } = head?.chip ?? {};
  const write = resource?.writes.findLast(({ fate }) => fate !== "accepted");
  const chip = (
    <>
      <b>{name}</b>
      {write ? " · " : " "}
      {write ? (
        <button type="button" title={messages.showCard} onClick={() => chooseCard(write, true, view)}>
          {state}
        </button>
      ) : (
        <span>{(!isOwn || isDamaged) && state}</span>
      )}
    </>
  );
  return (
    <>
      <div className={css["lock"]} title={lock}>
        {isOwn ? (
          lock
        ) : (
          <Masked text={lock}>
            <AfterStart>
              <LockPicker isShort />
            </AfterStart>
          </Masked>
        )}
      </div>
      <span className={css["remark"]}>{head?.remark?.text}</span>
      {resource && (
        <div ref={swelling} className={css["chip"]} data-damaged={flag(isDamaged)}>
          {isOwn ? (
            chip
          ) : (
            <Masked text={chip}>
              <AfterStart>
                <FencingControl resource={resource} />
              </AfterStart>
            </Masked>
          )}
        </div>
      )}
    </>
  );
}

export function StoreHead({ system, view, model, text }: LayerProps & { readonly text: string }) {
  const { lang } = useLanguage();
  const player = usePlayer();
  const { member } = model.store;
  const isChosen = useRunState(({ focus }) => focus?.member === member);
  const messages = STACK_MESSAGES[lang];
  const menu = system.storeMenu?.(view, model, lang);
  if (menu === undefined) return text;
  return (
    <div title={menu.warning}>
      <Masked text={text}>
        <Select
          bare
          label={messages.member}
          value={isChosen ? (member ?? "") : ""}
          options={menu.options}
          onChange={(value) => focusOn(player, { member: view.memberIds.find((id) => id === value) })}
        />
      </Masked>
    </div>
  );
}
