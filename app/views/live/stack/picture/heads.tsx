/** The menus in the headings of the live picture: the lock, what it protects, and the member whose store is shown. */
import { useLanguage } from "../../../../i18n/use-text.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { usePlayer, useRunState, useView } from "../../../../playback/live/use.ts";
import { Masked, Select } from "../../../../shared/ui/select.tsx";
import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { STACK_MESSAGES } from "../../../stage/stack/messages.ts";
import { REMARK } from "../../../stage/stack/picture/faces/heading.ts";
import { PICTURE_MESSAGES } from "../../../stage/stack/picture/messages.ts";
import { protectedResource, resourceContent } from "../../../stage/stack/picture/resource.ts";
import { flag } from "../../../stage/stack/picture/style.ts";
import { useRuler } from "../../../stage/stack/picture/use-ruler.ts";
import { memberOptions } from "../choices.ts";
import type { LayerProps } from "../use-layers.ts";
import { LIVE_MESSAGES } from "./messages.ts";
import { chooseCard } from "./use-incident.ts";
import css from "./view.module.css";

const LockPicker = lazyPanel(async () => ({ default: (await import("../../lock/picker.tsx")).LockPicker }));

const FencingControl = lazyPanel(async () => ({
  default: (await import("../../lock/fencing-control.tsx")).FencingControl,
}));

const ARROW = 18;

/** A user's program decides its lock and its fencing by itself. */
export function ClientsHead({ room }: { readonly room: number }) {
  const { lang, find } = useLanguage();
  const ruler = useRuler();
  const messages = LIVE_MESSAGES[lang];
  const lab = useRunState(({ spec }) => spec.config.lab);
  const resource = useView(protectedResource);
  const isOwn = lab?.source !== undefined;
  const lock = isOwn
    ? messages.ownProgram
    : (find(`lock.name.${lab?.system}`) ?? find(`lab.system.${lab?.system}`) ?? "");
  const { name = "", news = null, isDamaged, fencing = "" } = resource === null ? {} : resourceContent(resource, lang);
  const state = isOwn ? "" : fencing;
  const free = room - ruler.roomFor(lock, REMARK) - ARROW - 9;
  const nameWidth = ruler.roomFor(name, { ...REMARK, weight: 700 }) + ARROW + 22;
  // Damage matters more than the lock's name, which is cut short for it.
  const shownState = news ?? ruler.fit([state, ""], REMARK, free - nameWidth - 6);
  const chipWidth = resource === null ? 0 : nameWidth + ruler.roomFor(shownState, REMARK) + 6;
  const write = resource?.writes.findLast(({ fate }) => fate !== "accepted");
  const chip = (
    <>
      <b>{name}</b>{" "}
      {write ? (
        <button type="button" title={messages.showCard} onClick={() => chooseCard(write, true)}>
          {shownState}
        </button>
      ) : (
        <span>{shownState}</span>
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
            <LockPicker isShort />
          </Masked>
        )}
      </div>
      <span>{ruler.fit([PICTURE_MESSAGES[lang].anyServer, ""], REMARK, free - chipWidth - 9)}</span>
      {resource && (
        <div className={css["chip"]} data-damaged={flag(isDamaged)}>
          {isOwn ? (
            chip
          ) : (
            <Masked text={chip}>
              <FencingControl resource={resource} />
            </Masked>
          )}
        </div>
      )}
    </>
  );
}

export function StoreHead({ view, model, text }: Pick<LayerProps, "view" | "model"> & { readonly text: string }) {
  const { lang } = useLanguage();
  const player = usePlayer();
  const { member, isIncomplete } = model.store;
  const isChosen = useRunState(({ focus }) => focus?.member === member);
  const messages = STACK_MESSAGES[lang];
  return (
    <div title={isIncomplete ? messages.incomplete : undefined}>
      <Masked text={text}>
        <Select
          bare
          label={messages.member}
          value={isChosen ? (member ?? "") : ""}
          options={memberOptions(view, lang)}
          onChange={(value) => focusOn(player, { member: view.memberIds.find((id) => id === value) })}
        />
      </Masked>
    </div>
  );
}
