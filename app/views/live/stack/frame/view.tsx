/** The whole stack of a live run: the headline, the picture and the code. */
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useRunState, useView } from "../../../../playback/live/use.ts";
import { isStepping } from "../../../../playback/store/selectors.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { Icon } from "../../../../shared/ui/icon.tsx";
import { CONTROL_MESSAGES } from "../messages.ts";
import { Code, showCode, useShowsCode } from "./code-choice.tsx";
import { CODE_BESIDE_FROM, CODE_WIDTH } from "./measures.ts";
import { LIVE_MESSAGES } from "./messages.ts";
import css from "./view.module.css";
import { Layers, type LayersProps } from "../layers.tsx";

export function PictureView({ width: whole, ...props }: LayersProps) {
  const steps = useRunState(isStepping);
  const isBeside = whole + 2 * props.measures.margin >= CODE_BESIDE_FROM;
  const hasCode = useView(({ lab }) => lab !== null);
  const showsCode = useShowsCode(steps && isBeside) && hasCode;
  return (
    <div className={css["body"]} data-code={showsCode ? (isBeside ? "beside" : "under") : undefined}>
      <Layers {...props} width={whole - (showsCode && isBeside ? CODE_WIDTH + 22 : 0)} />
      {showsCode && <CodePanel />}
    </div>
  );
}

function CodePanel() {
  const { lang } = useLanguage();
  const { codeAbout, closeCode } = LIVE_MESSAGES[lang];
  return (
    <div className={css["code"]}>
      <header>
        <b>{CONTROL_MESSAGES[lang].code}</b> <span>{codeAbout}</span>
        <Button look="quiet" square aria-label={closeCode} onClick={() => showCode(false)}>
          <Icon name="close" />
        </Button>
      </header>
      <Code />
    </div>
  );
}
