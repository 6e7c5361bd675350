/** Says what the player's moves do once the challenge's rule is on. */
import { localize } from "../../../i18n/messages.ts";
import type { RuleOnRun } from "../../../playback/replay/challenge-player.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { noteLine } from "../../../views/picture/headline/note-text.ts";
import css from "./board.module.css";
import { evidenceOf } from "./evidence.ts";
import { BOARD_MESSAGES } from "./messages.ts";
import { useDictionary } from "./use.ts";

/** The button that opened the replay is gone, so the focus needs a new place. */
const focus = (element: HTMLElement | null): void => element?.focus();

export function RuleOn({ run, onBack }: { readonly run: RuleOnRun; readonly onBack: () => void }) {
  const language = useDictionary();
  const { lang, seconds } = language;
  const messages = BOARD_MESSAGES[lang];
  const { player, at, missed, note, withheld, divergedAt, impossible } = run;
  const { replay } = player.state;
  const evidence = missed && localize(evidenceOf(missed.when, replay, at), lang);
  const line = (time: number, text: string) => (
    <p>
      <b>{seconds(time)}</b> · {text}
    </p>
  );
  const showMoment = (): void => {
    player.pause();
    void player.seek(player.story.startsAt + at);
  };
  return (
    <section ref={focus} className={css["ruleOn"]} aria-label={messages.ruleOn} tabIndex={-1}>
      <h2>{messages.ruleOn}</h2>
      <p>{missed ? messages.missed(localize(missed.text, lang)) : messages.stillSolved}</p>
      {withheld &&
        line(at, messages.withheld(withheld.by, withheld.label || messages.noOp, withheld.term, withheld.inTerm))}
      {withheld && <small>{messages.noOpsOff}</small>}
      {note && line(at, noteLine(note, replay.account, language))}
      {missed && !note && !withheld && line(at, `${messages.reachedHere} ${evidence && messages.now(evidence)}`)}
      {divergedAt !== undefined && <small>{messages.diverged(seconds(divergedAt))}</small>}
      {impossible > 0 && <small>{messages.impossible(impossible)}</small>}
      <div>
        <Button look="solid" onClick={onBack}>
          {messages.back}
        </Button>
        <Button onClick={showMoment}>{messages.showMoment}</Button>
      </div>
    </section>
  );
}
