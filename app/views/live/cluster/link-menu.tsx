import { useState } from "react";
import { nameOf, type Namer, type ProcessId } from "../../../../engine/index.ts";
import { useLang } from "../../../i18n/store.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { MenuAt } from "../../../shared/ui/menu.tsx";
import { laneIds } from "../../../shared/view/facts.ts";
import { type LinkId, type Opening, openingOf } from "../../picture/paint/controls.ts";
import { linksIn } from "../../stage/faults.ts";
import { linkChoices } from "./fault-choices.ts";
import { choiceEntries } from "./fault-entries.ts";
import { useFaultTiming } from "./fault-timing.tsx";
import css from "./link-menu.module.css";
import { TOOL_MESSAGES } from "./tool-messages.ts";

interface Props extends Opening {
  readonly id: LinkId;
  readonly clientName: Namer;
  readonly onClose: () => void;
}

/** The menu of a link or a wire. It stands beside the link's button, wherever the link was pressed. */
export function LinkMenu({ id, clientName, byKey, onClose, ...pressedAt }: Props) {
  const lang = useLang();
  const messages = TOOL_MESSAGES[lang];
  const player = usePlayer();
  const view = useView((current) => current);
  const [button] = useState(() => document.querySelector<HTMLElement>(`[data-break="${id}"]`));
  const [at] = useState(() => (button === null ? pressedAt : openingOf({ currentTarget: button })));
  const [from, to] = id.split(" ") as [ProcessId, ProcessId];
  const name: Namer = (end) => (laneIds(view).includes(end) ? nameOf(view, end, "title") : clientName(end));
  const title = messages.link(name(from), name(to));
  const [cut, cutBack] = linksIn(view.cuts, from, [to]).cut;
  const [timing, header] = useFaultTiming(
    <div className={css["about"]}>
      <b>{title}</b>
      {cut && !cutBack && <div>{messages.isCutOne(name(cut.to), name(cut.from))}</div>}
    </div>,
  );
  const entries = choiceEntries(linkChoices({ view, lang, timing }, { from, to }, name), player);
  return <MenuAt {...at} {...{ title, entries, byKey, onClose }} label={title} about={header} returnTo={button} />;
}
