import { type ReactNode, Suspense, useMemo } from "react";
import { useLanguage } from "../../i18n/use-text.ts";
import { inPast } from "../../playback/store/selectors.ts";
import { useView, useWorld } from "../../playback/store/use.ts";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import { headlineSelector } from "./headline.ts";
import css from "./stage.module.css";
import { headlineDetails, newsWords, standingWords } from "./words.ts";

const Unstarted = lazyPanel(() => import("./ways-out/unstarted.tsx"));

/** Who leads, or why nobody does: the first thing one reads, unless something stands above it. */
export function HeadlineWords({ children }: { readonly children: ReactNode }) {
  const language = useLanguage();
  const head = useView(useMemo(() => headlineSelector(), []));
  const past = useWorld(inPast);
  const { standing } = head;
  const news = useWorld(({ view, playing, speed }) =>
    standing.is === "leads"
      ? newsWords(language, view, standing.leader, !playing || speed === "auto" || Number(speed) < 0.1)
      : null,
  );
  return (
    <div className={css["headline"]} data-standing={standing.is} data-second={children === null ? undefined : ""}>
      {children}
      <h2>{news || standingWords(language, standing)}</h2>
      <p>
        {standing.is === "starting" ? language.text("app.opening") : headlineDetails(language, head)}
        {past ? <span className={css["past"]}>{language.text("head.past")}</span> : null}
      </p>
      <Suspense>{head.absent ? <Unstarted /> : null}</Suspense>
    </div>
  );
}
