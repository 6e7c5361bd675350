/** Opens `?challenge=ID`, or the challenge in the URL's link or in a file. The id decides, if there is one. */
import type { ComponentType, ReactNode } from "react";
import type { Root } from "react-dom/client";
import type { Lang } from "../../i18n/lang.ts";
import { messageOf } from "../../playback/engine/engine.ts";
import { type NamedChallenge, readChallengeFile } from "../../shared/challenge/file.ts";
import { takeFile } from "../../shared/link/file-handoff.ts";
import { isLink } from "../../shared/link/fragment.ts";
import type { LinkResult } from "../../shared/link/link.ts";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { queryParam, replaceUrl } from "../../shared/url/location.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import { openFile } from "../open-file.ts";
import { Chooser } from "./chooser.tsx";
import { keepFile, keptFile } from "./files.ts";
import { pathOf } from "./links.ts";
import { CHALLENGE_MESSAGES } from "./messages.ts";
import { builtIn, CHALLENGE_IDS, challengeIn, type Submission, submissionIn } from "../../shared/challenge/open.ts";
import { type AttemptProps, ChallengePage } from "./page.tsx";
import { revisionIn } from "./revision.ts";

const SHOWN_LENGTH = 40;

export async function startChallenge(root: HTMLElement): Promise<void> {
  currentTheme();
  document.documentElement.dataset["view"] = "story";
  addEventListener("hashchange", () => location.reload());
  onDroppedFile((file) => void openFile(file));
  const [id, { hash }] = [queryParam("challenge") ?? "", location];
  if (CHALLENGE_IDS.includes(id)) return await showLink(root, builtIn(id, revisionIn(hash, id)));
  if (id !== "") return choose(root, (lang) => CHALLENGE_MESSAGES[lang].unknown(id.slice(0, SHOWN_LENGTH)));
  if (isLink(hash)) return await showLink(root, challengeIn(hash));
  const file = hash === "#file" ? await takeFile() : null;
  if (file === null) choose(root, null);
  else await showFile(root, file);
}

let mounted: Root | undefined;

function render(root: HTMLElement, view: ReactNode): void {
  mounted?.unmount();
  mounted = renderRoot(root, view);
}

function choose(root: HTMLElement, problem: ((lang: Lang) => string) | null): void {
  render(root, <Chooser problem={problem} onFile={(file) => void showFile(root, file)} />);
}

async function showFile(root: HTMLElement, file: Blob): Promise<void> {
  const named = await readChallengeFile(file);
  if (named.ok) await show(root, named.value, "file");
  else choose(root, (lang) => describeFileProblem(lang, named.problem, "file"));
}

async function showLink(root: HTMLElement, named: LinkResult<NamedChallenge>): Promise<void> {
  if (!named.ok) return choose(root, (lang) => describeFileProblem(lang, named.problem, "link"));
  const linked = isLink(location.hash) ? submissionIn(location.hash, named.value) : null;
  const kept = keptFile("sessionStorage", named.value);
  if (kept === undefined) await show(root, linked?.ok ? linked.value.judge : named.value, "link", linked);
  else await show(root, kept, "file", linked);
}

async function show(
  root: HTMLElement,
  named: NamedChallenge,
  from: "file" | "link",
  linked: LinkResult<Submission> | null = null,
): Promise<void> {
  try {
    // The URL becomes the challenge's link, without a solution, so that it can be reloaded and handed out.
    if (typeof named.source !== "string" && linked === null) replaceUrl(siteUrl(await pathOf(named)));
    const replace = (next: NamedChallenge): void => void show(root, next, "file");
    const file = from === "file" ? { isKept: keepFile(named), replace } : undefined;
    // An author who opens the link in a new tab wants to see what students get, so the solution is only offered.
    const showsSolution = from === "file" && named.challenge.solution !== undefined;
    const kept = showsSolution || linked !== null ? undefined : keptFile("localStorage", named);
    const onResume = kept && (() => replace(kept));
    const Attempt = await viewOf(named);
    render(root, <ChallengePage {...{ named, linked, file, onResume, Attempt }} />);
  } catch (error) {
    choose(root, (lang) => describeFileProblem(lang, { why: "not-replayable", detail: messageOf(error) }, from));
  }
}

async function viewOf({ challenge, source }: NamedChallenge): Promise<ComponentType<AttemptProps>> {
  if (challenge.kind === "fix") return (await import("./fix/attempt.tsx")).fixAttempt(challenge);
  const { breakAttempt } = await import("./break/attempt.tsx");
  return await breakAttempt(challenge, typeof source === "string");
}
