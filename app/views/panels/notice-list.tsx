/** The contents of the notices over the stage. Loaded with the first notice. */
import { type ReactNode, useEffect } from "react";
import {
  type Goal,
  mainCommand,
  processName,
  SECOND,
  type SkippedCommand,
  type SkippedFault,
} from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useView, useRunState } from "../../playback/live/use.ts";
import { originOf, stepKey } from "../../playback/store/selectors.ts";
import type { RefusedCommand } from "../../playback/store/run-state.ts";
import type { LinkProblem, Problem } from "../../shared/problem.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { describeFileProblem } from "../file-problem.ts";
import css from "./panels.module.css";
import skippedCss from "./skipped-commands.module.css";
import { SiteLink } from "./site-link.tsx";

const SHOWN_MS = 8_000;
/** The messages for parameters that name an unknown story or language. */
const MISSING: Readonly<Record<string, "problem.no-story" | "problem.no-language">> = {
  story: "problem.no-story",
  lang: "problem.no-language",
};
/** The site's other pages cannot be linked from a local file or a frame. */
const HAS_SITE = location.protocol.startsWith("http") && window.top === window;

/** Shows a refused command, the progress of a link's loading, or a list of problems. */
export default function NoticeList({ shown }: { readonly shown: RefusedCommand | Goal | readonly Problem[] }) {
  if ("why" in shown) return <RefusalNotice key={shown.serial} refused={shown} />;
  return "n" in shown ? <ReplayNotice goal={shown} /> : <ProblemNotices problems={shown} />;
}

/** Progress is measured in events, because they determine how long the replay takes. */
function ReplayNotice({ goal }: { readonly goal: Goal }) {
  const { text, seconds } = useLanguage();
  const origin = useRunState(originOf);
  const player = usePlayer();
  const n = useRunState((state) => state.headN);
  const message = text("replay.to", { time: seconds(goal.at - origin, 0) });
  return (
    <p className={css["notice"]} data-late="">
      <span>{message}</span>
      <progress aria-label={message} max={goal.n} value={n} />
      <Button onClick={() => void player.stopLoading()}>{text("replay.cancel")}</Button>
    </p>
  );
}

function RefusalNotice({ refused }: { readonly refused: RefusedCommand }) {
  const language = useLanguage();
  const player = usePlayer();
  const { why } = refused;
  useEffect(() => {
    const timer = window.setTimeout(() => player.dismissRefusal(), SHOWN_MS);
    return () => window.clearTimeout(timer);
  }, [player]);
  return (
    <Notice onClose={() => player.dismissRefusal()}>
      {language.translateText("refusal", why.rule, { ...why })} {language.text("refusal.unchanged")}
    </Notice>
  );
}

function ProblemNotices({ problems }: { readonly problems: readonly Problem[] }) {
  const language = useLanguage();
  const player = usePlayer();
  return problems.map((problem) => {
    if (problem.kind === "retold" || problem.kind === "left-out")
      return (
        <Notice key={problem.kind} onClose={() => player.dismissProblem(problem)}>
          {problem.kind === "retold" ? (
            <ReinterpretedNotice {...problem} />
          ) : (
            <SkippedFaultsNotice faults={problem.faults} />
          )}
        </Notice>
      );
    const message = describeProblem(language, problem);
    return (
      <Notice key={message} danger={problem.kind !== "partly-loaded"} onClose={() => player.dismissProblem(problem)}>
        {message}{" "}
        {HAS_SITE && problem.kind === "parameter" && problem.nearest !== undefined ? (
          <>
            <SiteLink to={`?story=${problem.nearest}`}>
              {language.text("problem.nearest", { id: problem.nearest })}
            </SiteLink>{" "}
          </>
        ) : null}
        {HAS_SITE && problem.kind === "parameter" && problem.name in MISSING ? (
          <SiteLink to="stories/">{language.text("app.stories")}</SiteLink>
        ) : null}
      </Notice>
    );
  });
}

interface NoticeProps {
  readonly danger?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

function Notice({ danger = false, onClose, children }: NoticeProps) {
  const { text } = useLanguage();
  return (
    <div className={css["notice"]} data-danger={danger ? "" : undefined}>
      <div>{children}</div>
      <Button look="quiet" square aria-label={text("app.dismiss")} onClick={onClose}>
        <Icon name="close" size={12} />
      </Button>
    </div>
  );
}

function describeProblem(
  { lang, text, number, seconds }: Language,
  problem: Exclude<Problem, { kind: "retold" | "left-out" }>,
): string {
  switch (problem.kind) {
    case "engine-start":
    case "engine-failed":
      return text(`problem.${problem.kind}`, { detail: problem.detail });
    case "saved-run":
      return text(`problem.saved-run.${problem.why}`);
    case "no-workers":
      return text("problem.no-workers");
    case "nothing-to-step-to":
      return text("problem.nothing-to-step-to", { step: text(`transport.step.${stepKey(problem.step)}`) });
    case "diverged":
      return text("problem.diverged", { expected: problem.expected, actual: problem.actual, n: problem.n });
    case "partly-loaded":
      return text("problem.partly-loaded", { loaded: seconds(problem.loaded, 1), of: seconds(problem.of, 1) });
    case "parameter":
      return text(MISSING[problem.name] ?? "problem.parameter", { name: problem.name, value: problem.value });
    case "link":
      return text(problem.kept ? "problem.link.kept" : "problem.link.new-run", {
        why: problem.file
          ? describeFileProblem(lang, problem.link)
          : describeLinkProblem({ text, number }, problem.link),
      });
    default:
      return text("problem.unknown", { detail: JSON.stringify(problem) });
  }
}

function describeLinkProblem({ text, number }: Pick<Language, "text" | "number">, link: LinkProblem): string {
  switch (link.why) {
    case "too-large":
      return text("problem.link.too-large", { limit: text(`link.limit.${link.of}`, { limit: number(link.limit) }) });
    case "not-valid":
      return link.limit === undefined
        ? text("problem.link.not-valid", { path: link.path })
        : text("problem.link.past-limit", { path: link.path, limit: number(link.limit) });
    case "not-replayable":
      return text("problem.link.not-replayable", { detail: link.detail });
    default:
      return text(`problem.link.${link.why}`);
  }
}

/** Says which faults of the story will not be injected, and why. */
function SkippedFaultsNotice({ faults }: { readonly faults: readonly SkippedFault[] }) {
  const language = useLanguage();
  const origin = useRunState(originOf);
  const inLab = useView(({ lab }) => lab !== null);
  const lines = new Set(
    faults.map((skipped) => skippedFaultLine(language, { ...skipped, at: skipped.at - origin }, inLab)),
  );
  return (
    <>
      {language.text("problem.skipped")}
      <ul>
        {Array.from(lines, (line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </>
  );
}

function skippedFaultLine(
  { text, translateText, seconds }: Language,
  { at, fault, why }: SkippedFault,
  inLab: boolean,
): string {
  const { type, process: id = null } = mainCommand(fault.action);
  const process = id !== null && inLab ? processName(id) : id;
  const command = text(`command.${type}`) + (process === null ? "" : ` (${process})`);
  if (why.rule === "no-trigger" || why.rule === "no-message") return text("problem.skipped.no-trigger", { command });
  return text("problem.rerun.line", {
    time: seconds(at, at % SECOND === 0 ? 0 : 3),
    command,
    why: translateText("refusal", why.rule === "no-target" ? "no-leader" : why.rule, {
      ...why,
      ...(process !== null && { process }),
    }),
  });
}

interface ReinterpretedProps {
  readonly by: "older" | "newer";
  readonly leftOut: readonly SkippedCommand[];
}

/** Warns that a link from another engine version may end differently, and lists the commands that were skipped. */
function ReinterpretedNotice({ by, leftOut }: ReinterpretedProps) {
  const language = useLanguage();
  const origin = useRunState(originOf);
  return (
    <>
      {language.text(`problem.rerun.${by}`)}
      {leftOut.length === 0 ? null : (
        <details className={skippedCss["skipped"]}>
          <summary>{language.text("problem.rerun.skipped", { count: leftOut.length })}</summary>
          {leftOut.map((skipped) => skippedCommandLine(language, { ...skipped, at: skipped.at - origin })).join("\n")}
        </details>
      )}
    </>
  );
}

function skippedCommandLine(
  { text, translateText, seconds }: Language,
  { at, command, mark, why }: SkippedCommand,
): string {
  const title = text(`command.${command.type}`);
  return text("problem.rerun.line", {
    time: seconds(at),
    command: mark === undefined ? title : `${title} (${mark.kind}, ${mark.from} → ${mark.to})`,
    why: why === null ? text("problem.rerun.not-found") : translateText("refusal", why.rule, { ...why }),
  });
}
