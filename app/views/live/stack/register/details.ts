/** The headline of an entry that the user follows. */
import { RAFT_MESSAGES } from "../../../stage/raft/messages.ts";
import { STACK_MESSAGES } from "../../../picture/model/messages.ts";
import { PICTURE_MESSAGES } from "../../../picture/scene/messages.ts";
import { entryNamed } from "../../../picture/systems/register/chains.ts";
import type { LiveDetails } from "../live-system.ts";
import { stagesOf } from "../log-facts.ts";
import { DETAIL_MESSAGES } from "../frame/detail-messages.ts";

const DETAILS: LiveDetails = {
  followed(view, { followed }, language) {
    const { lang } = language;
    const entry = entryNamed(view, followed?.id);
    if (entry === undefined) return null;
    const what = `${entry.label || RAFT_MESSAGES[lang].noOp} · ${PICTURE_MESSAGES[lang].term(entry.term)}`;
    const title = DETAIL_MESSAGES[lang].followed.entry(entry.index, what);
    if (entry.stage === "lost") return { title, detail: STACK_MESSAGES[lang].lost, entry };
    // The last stage is about watchers, and the register has none.
    return { title, detail: "", stages: stagesOf(view, entry, language).slice(0, -1), entry };
  },
  step: () => null,
};

export default DETAILS;
