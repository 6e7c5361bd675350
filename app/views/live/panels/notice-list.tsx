/** The contents of the notices over the stage. Loaded with the first notice. */
import { useEffect } from "react";
import {
  type Account,
  givenName,
  type Goal,
  mainCommand,
  nameIn,
  processName,
  SECOND,
  type SkippedCommand,
  type SkippedFault,
  type TopologyView,
} from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { localize } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useView, useRunState } from "../../../playback/live/use.ts";
import { originOf, stepKey } from "../../../playback/store/selectors.ts";
import { accountFor, runsRaft } from "../../../shared/view/facts.ts";
import { patchRunState, type RefusedCommand, type StagedMoment } from "../../../playback/store/run-state.ts";
import type { LinkProblem, Problem } from "../../../shared/problem.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { describeFileProblem, describeLimit } from "../../file-problem.ts";
import { withNames } from "../../picture/headline/named-params.ts";
import { Notice } from "./notice.tsx";
import { NOTICE_MESSAGES } from "./notice-messages.ts";
import css from "./panels.module.css";
import skippedCss from "./skipped-commands.module.css";
import { SiteLink } from "./site-link.tsx";

const SHOWN_MS = 8_000;
/** The site's other pages cannot be linked from a local file or a frame. */
const HAS_SITE = location.protocol.startsWith("http") && window.top === window;

interface Props {
  readonly shown: RefusedCommand | StagedMoment | Goal | readonly Problem[];
}

export default function NoticeList({ shown }: Props) {
  if ("text" in shown) return <StagedNotice staged={shown} />;
  if ("why" in shown) return <RefusalNotice key={shown.serial} refused={shown} />;
  return "n" in shown ? <ReplayNotice goal={shown} /> : <ProblemNotices problems={shown} />;
}

function StagedNotice({ staged }: { readonly staged: StagedMoment }) {
  const { runId } = usePlayer();
  return (
    <Notice onClose={() => patchRunState(runId, { staged: undefined })}>
      {localize(staged.text, useLanguage().lang)}
    </Notice>
  );
}

/** Progress is measured in events, because they determine how long the replay takes. */
function ReplayNotice({ goal }: { readonly goal: Goal }) {
  const { seconds } = useLanguage();
  const messages = useMessages(NOTICE_MESSAGES);
  const origin = useRunState(originOf);
  const player = usePlayer();
  const n = useRunState((state) => state.headN);
  const message = messages.replayTo(seconds(goal.at - origin, 0));
  return (
    <p className={css["notice"]} data-late="">
      <span>{message}</span>
      <progress aria-label={message} max={goal.n} value={n} />
      <Button onClick={() => void player.stopLoading()}>{messages.replayCancel}</Button>
    </p>
  );
}

function RefusalNotice({ refused }: { readonly refused: RefusedCommand }) {
  const language = useLanguage();
  const messages = useMessages(NOTICE_MESSAGES);
  const player = usePlayer();
  const { why } = refused;
  const reason = useView((view) =>
    language.translateText("refusal", why.rule, withNames({ ...why }, accountFor(view))),
  );
  useEffect(() => {
    const timer = window.setTimeout(() => player.dismissRefusal(), SHOWN_MS);
    return () => window.clearTimeout(timer);
  }, [player]);
  return (
    <Notice onClose={() => player.dismissRefusal()}>
      {reason} {messages.refusalUnchanged}
    </Notice>
  );
}

function ProblemNotices({ problems }: { readonly problems: readonly Problem[] }) {
  const language = useLanguage();
  const messages = useMessages(NOTICE_MESSAGES);
  const player = usePlayer();
  const lacksQuorum = useRunState(({ view }) => runsRaft(view) && !view.status.hasQuorum);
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
      <Notice
        key={message}
        danger={problem.kind !== "partly-loaded" && problem.kind !== "masked"}
        onClose={() => player.dismissProblem(problem)}
      >
        {message} {problem.kind === "nothing-to-step-to" && lacksQuorum ? messages.noQuorum : null}
        {HAS_SITE && problem.kind === "parameter" && problem.nearest !== undefined ? (
          <>
            <SiteLink to={`?story=${problem.nearest}`}>{messages.nearest(problem.nearest)}</SiteLink>{" "}
          </>
        ) : null}
        {HAS_SITE && problem.kind === "parameter" && ["story", "lang"].includes(problem.name) ? (
          <SiteLink to="stories/">{messages.allStories}</SiteLink>
        ) : null}
      </Notice>
    );
  });
}

function describeProblem(
  { lang, text, number, seconds }: Language,
  problem: Exclude<Problem, { kind: "retold" | "left-out" }>,
): string {
  const messages = NOTICE_MESSAGES[lang];
  switch (problem.kind) {
    case "engine-start":
    case "engine-failed":
      return messages[problem.kind](problem.detail);
    case "saved-run":
      return messages.savedRun[problem.why];
    case "not-saved":
      return messages.notSaved[problem.why];
    case "masked":
      return messages.masked;
    case "no-workers":
      return messages.noWorkers;
    case "nothing-to-step-to":
      return messages.nothingToStepTo(text(`transport.step.${stepKey(problem.step)}`));
    case "diverged":
      return messages.diverged(problem.expected, problem.actual, problem.n);
    case "partly-loaded":
      return messages.partlyLoaded(seconds(problem.loaded, 1), seconds(problem.of, 1));
    case "parameter":
      if (problem.name === "story") return messages.noStory(problem.value);
      if (problem.name === "timers") return messages.badTimers(problem.value);
      if (problem.name === "lang") return messages.noLanguage(problem.value);
      return messages.parameter(problem.name, problem.value);
    case "link":
      return (problem.kept ? messages.linkKept : messages.linkNewRun)(
        problem.file ? describeFileProblem(lang, problem.link) : describeLinkProblem({ lang, number }, problem.link),
      );
    default:
      return messages.unknown(JSON.stringify(problem));
  }
}

function describeLinkProblem({ lang, number }: Pick<Language, "lang" | "number">, link: LinkProblem): string {
  const messages = NOTICE_MESSAGES[lang];
  switch (link.why) {
    case "too-large":
      return messages.linkTooLarge(describeLimit(lang, link));
    case "not-valid":
      return link.limit === undefined
        ? messages.linkNotValid(link.path)
        : messages.linkPastLimit(link.path, number(link.limit));
    case "not-replayable":
      return messages.linkNotReplayable(link.detail);
    default:
      return messages.link[link.why];
  }
}

/** Says which faults of the story will not be injected, and why. */
function SkippedFaultsNotice({ faults }: { readonly faults: readonly SkippedFault[] }) {
  const language = useLanguage();
  const messages = useMessages(NOTICE_MESSAGES);
  const origin = useRunState(originOf);
  const inLab = useView(({ lab }) => lab !== null);
  const topology = useView((view) => view.topology);
  const lines = new Set(
    faults.map((skipped) => skippedFaultLine(language, { ...skipped, at: skipped.at - origin }, inLab, topology)),
  );
  return (
    <>
      {messages.skipped}
      <ul>
        {Array.from(lines, (line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </>
  );
}

function skippedFaultLine(
  { lang, text, translateText, seconds }: Language,
  { at, fault, why }: SkippedFault,
  inLab: boolean,
  topology: TopologyView,
): string {
  const messages = NOTICE_MESSAGES[lang];
  const { type, process: id = null } = mainCommand(fault.action);
  const process = id && (givenName(topology, id)?.full ?? (inLab ? processName(id) : id));
  const command = text(`command.${type}`) + (process === null ? "" : ` (${process})`);
  if (why.rule === "no-trigger" || why.rule === "no-message") return messages.skippedNoTrigger(command);
  return messages.rerunLine(
    seconds(at, at % SECOND === 0 ? 0 : 3),
    command,
    translateText("refusal", why.rule === "no-target" ? "no-leader" : why.rule, {
      ...withNames({ ...why }, { clients: [], topology }),
      ...(process !== null && { process }),
    }),
  );
}

interface ReinterpretedProps {
  readonly by: "older" | "newer";
  readonly leftOut: readonly SkippedCommand[];
}

/** Warns that a link from another engine version may end differently, and lists the commands that were skipped. */
function ReinterpretedNotice({ by, leftOut }: ReinterpretedProps) {
  const language = useLanguage();
  const messages = useMessages(NOTICE_MESSAGES);
  const origin = useRunState(originOf);
  const lines = useView((view) =>
    leftOut
      .map((skipped) => skippedCommandLine(language, { ...skipped, at: skipped.at - origin }, accountFor(view)))
      .join("\n"),
  );
  return (
    <>
      {messages.rerun[by]}
      {leftOut.length === 0 ? null : (
        <details className={skippedCss["skipped"]}>
          <summary>{messages.rerunSkipped(leftOut.length)}</summary>
          {lines}
        </details>
      )}
    </>
  );
}

function skippedCommandLine(
  { lang, text, translateText, seconds }: Language,
  { at, command, mark, why }: SkippedCommand,
  account: Account,
): string {
  const messages = NOTICE_MESSAGES[lang];
  const title = text(`command.${command.type}`);
  return messages.rerunLine(
    seconds(at),
    mark === undefined ? title : `${title} (${mark.kind}, ${nameIn(account, mark.from)} → ${nameIn(account, mark.to)})`,
    why === null ? messages.rerunNotFound : translateText("refusal", why.rule, withNames({ ...why }, account)),
  );
}
