import { type ReactNode, Suspense, useMemo } from "react";
import { useLanguage } from "../../i18n/use-text.ts";
import { inPast } from "../../playback/store/selectors.ts";
import { useView, useWorld } from "../../playback/store/use.ts";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import { headlineSelector } from "./headline.ts";
import css from "./stage.module.css";
import { headlineDetails, statusText, describeStatus } from "./words.ts";

const Unstarted = lazyPanel(() => import("./ways-out/unstarted.tsx"));

/** The stage's headline: which member leads, or why none does. */
export function ClusterHeadline({ children }: { readonly children: ReactNode }) {
  const language = useLanguage();
  const head = useView(useMemo(() => headlineSelector(), []));
  const past = useWorld(inPast);
  const { status } = head;
  const news = useWorld(({ view, playing, speed }) =>
    status.is === "leads"
      ? statusText(language, view, status.leader, !playing || speed === "auto" || Number(speed) < 0.1)
      : null,
  );
  return (
    <div className={css["headline"]} data-standing={status.is} data-second={children === null ? undefined : ""}>
      {children}
      <h2>{news || describeStatus(language, status)}</h2>
      <p>
        {status.is === "starting" ? language.text("app.opening") : headlineDetails(language, head)}
        {past ? <span className={css["past"]}>{language.text("head.past")}</span> : null}
      </p>
      <Suspense>{head.absent ? <Unstarted /> : null}</Suspense>
    </div>
  );
}
