import { clientName, type LabView, type ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { useLang } from "../../../../i18n/store.ts";
import { usePlayer } from "../../../../playback/live/use.ts";
import { useStepNote } from "../../debugger/step-note.ts";
import { faultLabel, offersFor } from "../../../stage/faults.ts";
import type { ClientModel } from "../../../picture/model/client-model.ts";
import { STACK_MESSAGES } from "../../../picture/model/messages.ts";
import { type Doing, doingText, nextRequestOf, type ProgramWords } from "../../../picture/model/next-request.ts";
import { Glyph } from "../../../picture/paint/glyph.tsx";
import { flag } from "../../../picture/paint/style.ts";
import type { Ruler } from "../../../picture/marks/text-fit.ts";
import { CONTROL_MESSAGES } from "../messages.ts";
import { stepOf } from "../stepping.tsx";
import css from "./view.module.css";

interface Props {
  readonly id: ProcessId;
  readonly lab: LabView;
  readonly doing: Doing;
  readonly programs: ProgramWords;
}

/** The height of the button, with one line for the request and with two. */
const HEIGHT = { short: 44, tall: 60 };

/** The button itself says that this is next. */
const requestIn = (doing: Doing, lang: Lang): string => (doing.is === "next" ? doing.request : doingText(doing, lang));

/** All buttons have one height. A wait is always counted, so that the picture seldom moves between steps. */
export function footerHeight(ruler: Ruler, cards: readonly ClientModel[], cardWidth: number, lang: Lang): number {
  const requests = [STACK_MESSAGES[lang].untilAwake, ...cards.map(({ doing }) => requestIn(doing, lang))];
  return requests.every((text) => ruler.roomFor(text, { size: 13 }) <= cardWidth - 18) ? HEIGHT.short : HEIGHT.tall;
}

/** The button that runs a client's next request. A client that is paused or down has its repair there. */
export function StepFooter({ id, lab, doing, programs }: Props) {
  const lang = useLang();
  const player = usePlayer();
  const isLast = useStepNote((note) => note?.client === id);
  const client = lab.clients.find((one) => one.id === id);
  if (client === undefined) return null;
  const name = clientName(id);
  const [repair] = offersFor(client, "restart", "resume");
  const label = repair ? `${faultLabel(repair.name, lang)} ${name}` : CONTROL_MESSAGES[lang].step(name);
  return (
    <button
      type="button"
      className={css["footer"]}
      data-step=""
      data-last={flag(isLast)}
      title={doingText(doing, lang)}
      aria-label={label}
      aria-disabled={repair === undefined && nextRequestOf(client, lab, programs, lang) === null}
      onClick={() => (repair ? void player.dispatch(repair.command) : stepOf(player, id))}
    >
      <b>
        <Glyph name="play" /> {label}
      </b>{" "}
      <span>{requestIn(doing, lang)}</span>
    </button>
  );
}
