/** Opens `?challenge=ID`, or the challenge in the URL's link or in a file. The id decides, if there is one. */
import type { Lang } from "../../i18n/lang.ts";
import { messageOf } from "../../playback/engine/engine.ts";
import { type NamedChallenge, readChallengeFile } from "../../shared/challenge/file.ts";
import { takeFile } from "../../shared/link/file-handoff.ts";
import { isLink } from "../../shared/link/fragment.ts";
import { type LinkResult, refuse } from "../../shared/link/link.ts";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { queryParam, replaceUrl } from "../../shared/url/location.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import { openFile } from "../open-file.ts";
import { Chooser } from "./chooser.tsx";
import { pathOf } from "./links.ts";
import { CHALLENGE_MESSAGES } from "./messages.ts";
import { builtIn, CHALLENGE_IDS, challengeIn, submissionIn } from "./open.ts";
import { ChallengePage } from "./page.tsx";

const SHOWN_LENGTH = 40;

export async function startChallenge(root: HTMLElement): Promise<void> {
  currentTheme();
  document.documentElement.dataset["view"] = "story";
  addEventListener("hashchange", () => location.reload());
  onDroppedFile((file) => void openFile(file));
  const [id, { hash }] = [queryParam("challenge") ?? "", location];
  if (CHALLENGE_IDS.includes(id)) return await show(root, builtIn(id), "link");
  if (id !== "") return choose(root, (lang) => CHALLENGE_MESSAGES[lang].unknown(id.slice(0, SHOWN_LENGTH)));
  if (isLink(hash)) return await show(root, challengeIn(hash), "link");
  const file = hash === "#file" ? await takeFile() : null;
  if (file === null) choose(root, null);
  else await showFile(root, file);
}

function choose(root: HTMLElement, problem: ((lang: Lang) => string) | null): void {
  const open = (file: File): void => {
    chooser.unmount();
    void showFile(root, file);
  };
  const chooser = renderRoot(root, <Chooser problem={problem} onFile={open} />);
}

/** The URL becomes the challenge's link, so that it can be reloaded and shared. */
async function showFile(root: HTMLElement, file: Blob): Promise<void> {
  const named = await readChallengeFile(file);
  if (named.ok) replaceUrl(siteUrl(await pathOf(named.value)));
  await show(root, named, "file");
}

async function show(root: HTMLElement, named: LinkResult<NamedChallenge>, from: "file" | "link"): Promise<void> {
  if (!named.ok) return choose(root, (lang) => describeFileProblem(lang, named.problem, from));
  const linked = isLink(location.hash) ? submissionIn(location.hash, named.value) : null;
  const shown = linked?.ok ? linked.value.judge : named.value;
  const { challenge } = shown;
  try {
    const Attempt =
      challenge.kind === "break"
        ? await (await import("./break/attempt.tsx")).breakAttempt(challenge)
        : (await import("./fix/attempt.tsx")).fixAttempt(challenge);
    renderRoot(root, <ChallengePage named={shown} {...{ linked, Attempt }} />);
  } catch (error) {
    await show(root, refuse({ why: "not-replayable", detail: messageOf(error) }), from);
  }
}
