/** Opens `?mark` for a challenge of the course, or for the one in the URL's link or in a file. */
import type { ReactElement } from "react";
import { type NamedChallenge, readChallengeFile } from "../../shared/challenge/file.ts";
import { isLink } from "../../shared/link/fragment.ts";
import type { LinkResult } from "../../shared/link/link.ts";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { queryParam, replaceUrl } from "../../shared/url/location.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import type { Rejection } from "../challenge/claims.tsx";
import { pathOf } from "../challenge/links.ts";
import { CHALLENGE_MESSAGES } from "../challenge/messages.ts";
import { builtIn, CHALLENGE_IDS, challengeIn } from "../../shared/challenge/open.ts";
import { Chooser } from "./chooser.tsx";
import { Desk } from "./desk.ts";
import { MarkPage } from "./page.tsx";

const SHOWN_LENGTH = 40;

export function startMarking(root: HTMLElement): void {
  let shown: ReturnType<typeof renderRoot> | undefined;
  let desk: Desk | undefined;

  function render(view: ReactElement): void {
    shown?.unmount();
    shown = renderRoot(root, view);
  }

  function choose(problem: Rejection | null): void {
    render(<Chooser problem={problem} onFile={(file) => void open(file)} />);
  }

  function show(named: LinkResult<NamedChallenge>, from: "file" | "link"): void {
    if (!named.ok) return choose((lang) => describeFileProblem(lang, named.problem, from));
    desk = new Desk(named.value);
    render(<MarkPage desk={desk} />);
  }

  /** A file is the challenge until one has been chosen, and then a list. */
  async function open(file: File): Promise<void> {
    if (desk) return await desk.openFile(file);
    const named = await readChallengeFile(file);
    if (named.ok) {
      replaceUrl(siteUrl(await pathOf(named.value, { isMarking: true })));
    }
    show(named, "file");
  }

  currentTheme();
  document.documentElement.dataset["view"] = "story";
  addEventListener("hashchange", () => location.reload());
  // A page that returns with Back has missed the other tabs' changes.
  for (const type of ["storage", "pageshow"]) addEventListener(type, () => desk?.refresh());
  onDroppedFile((file) => void open(file));
  const id = queryParam("challenge") ?? "";
  if (CHALLENGE_IDS.includes(id)) show(builtIn(id), "link");
  else if (id !== "") choose((lang) => CHALLENGE_MESSAGES[lang].unknown(id.slice(0, SHOWN_LENGTH)));
  else if (isLink(location.hash)) show(challengeIn(location.hash), "link");
  else choose(null);
}
