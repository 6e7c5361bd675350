/** Under the sandbox's stage: the question that the shown moment raises, and the way to the diagram. */
import type { Question } from "../../../engine/explain.ts";
import { clientName } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { useView } from "../../playback/store/use.ts";
import css from "../../views/why-button/why-button.module.css";
import { WhyButton } from "./ask.tsx";
import { ASKING } from "../../views/why-button/messages.ts";

export default function WhyOffer() {
  const words = ASKING[useLanguage().lang];
  const label = useView((view) => raisedBy(view, words)?.[0]);
  const about = useView((view) => raisedBy(view, words)?.[1]);
  return (
    <div className={css["offer"]} data-stacked="">
      {about === undefined ? null : <WhyButton question={{ about }}>{label}</WhyButton>}
      <WhyButton />
    </div>
  );
}

/** Of the latest so many notes. */
const RECENT = 12;

type About = Exclude<Question, { id: unknown } | { event: unknown } | { about: "expiry" }>["about"];

function raisedBy(
  { lab, members, notes, violation }: Mirror,
  words: typeof ASKING.en,
): readonly [string, About] | null {
  if (violation !== null) return [words.breach, "breach"];
  const running = [...members.values()].filter(({ liveness }) => liveness === "running");
  const elects = lab === null || lab.servers.length === 0;
  if (elects && running.every(({ role }) => role !== "leader")) return [words.noLeader, "leader"];
  const write = lab?.resource?.writes.at(-1);
  if (write !== undefined && (write.lostUpdate || !write.taken))
    return [write.taken ? words.lostWrite : words.refusedWrite, "lost-write"];
  const hold = lab?.held.at(-1);
  const holder = lab?.clients.find(({ id, believes }) => believes && hold?.to === null && hold.client === id);
  if (holder !== undefined) return [words.holds(clientName(holder.id)), "holder"];
  const told = notes.slice(-RECENT).map(({ what }) => what);
  if (lab === null && told.includes("truncated")) return [words.lostWrite, "lost-write"];
  return lab === null && told.includes("vote-refused") ? [words.refusedVote, "refused-vote"] : null;
}
