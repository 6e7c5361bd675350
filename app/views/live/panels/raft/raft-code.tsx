/** Raft's pseudo-code with each member's position, and switches that disable its safety rules. */
import { BROKEN_RULES, type BrokenRule } from "../../../../../engine/index.ts";
import { localize } from "../../../../i18n/messages.ts";
import { useLang, useMessages } from "../../../../i18n/store.ts";
import { useText } from "../../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../../playback/live/use.ts";
import { useThrottledView } from "../../../../playback/live/use-throttled.ts";
import { namer } from "../../../../shared/view/facts.ts";
import { nameList } from "../../process-name.tsx";
import { PANEL_MESSAGES } from "../messages.ts";
import { lastLines, LISTING } from "./listing.ts";
import css from "./raft-code.module.css";

export default function RaftCode() {
  const messages = useMessages(PANEL_MESSAGES);
  const lang = useLang();
  const view = useThrottledView();
  const last = lastLines(view);
  return (
    <section className={css["listing"]} aria-label={messages.rulesSwitches}>
      <p>{messages.rulesSwitchesWhat}</p>
      {LISTING.map(({ when, lines }) => (
        <div key={when[0]}>
          <h3>{localize(when, lang)}</h3>
          {lines.map((line) => {
            const here = view.memberIds.filter((id) => last.get(id) === line);
            const discs = here.map(namer(view, "disc"));
            return (
              <div key={line.code} className={css["line"]} data-here={here.length > 0 ? "" : undefined}>
                <b title={nameList(view, here, "full")}>
                  {discs.length > 2 ? `${discs[0]}+${discs.length - 1}` : discs.join(" ")}
                </b>
                {line.rule === undefined ? <code>{line.code}</code> : <Rule code={line.code} rule={line.rule} />}
              </div>
            );
          })}
        </div>
      ))}
    </section>
  );
}

function Rule({ code, rule }: { readonly code: string; readonly rule: BrokenRule }) {
  const text = useText();
  const player = usePlayer();
  const settings = useView((view) => view.settings);
  const off = settings.broken.includes(rule);
  const toggle = (): void => {
    const broken = BROKEN_RULES.filter((name) => settings.broken.includes(name) !== (name === rule));
    void player.dispatch({ type: "settings", settings: { ...settings, broken } });
  };
  return (
    <>
      <label title={text(`broken.${rule}.about`)}>
        <code>{code}</code>
        <input type="checkbox" checked={!off} aria-description={text(`broken.${rule}.about`)} onChange={toggle} />
      </label>
      {off ? <small>{text(`broken.${rule}.about`)}</small> : null}
    </>
  );
}
