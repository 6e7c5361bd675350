/** The site's page around a challenge: the course, sharing, the author's controls, and the verdict on a link. */
import { type ComponentType, useEffect, useMemo, useState } from "react";
import { challengeStepId } from "../../../engine/api/replay.ts";
import { localize } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import type { Answer, NamedChallenge } from "../../shared/challenge/file.ts";
import type { LinkResult } from "../../shared/link/link.ts";
import { Button } from "../../shared/ui/button.tsx";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import { replaceUrl } from "../../shared/url/location.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import { Header } from "../../views/header/header.tsx";
import { StepButtons } from "../../views/story/controls/transport.tsx";
import page from "../../views/story/page.module.css";
import { COURSE_MESSAGES, courseSteps, placeOf } from "../course/course.tsx";
import { AUTHOR_MESSAGES, AuthorPanel, type OpenFile, RecordSolution } from "./author.tsx";
import { AuthorsByline } from "./byline.tsx";
import css from "./challenge.module.css";
import type { Opened } from "./claims.tsx";
import { CourseSolutionContext } from "./course-solution.ts";
import { ShareChallenge } from "./dialogs.tsx";
import { download, fileOf } from "./files.ts";
import { MarkingLink } from "./marking-link.tsx";
import { CHALLENGE_MESSAGES } from "./messages.ts";
import { Notices } from "./notices.tsx";
import type { Submission } from "../../shared/challenge/open.ts";
import type { Surroundings } from "./parts.tsx";
import { boardPath } from "./revision.ts";
import { SavedAttempts } from "./saved-attempt.ts";
import { type BoardEvents, type BoardState, useBoard } from "./use-board.ts";

const EmbedChallenge = lazyPanel(() => import("./embed-dialog.tsx"));

/** What the page gives the view of either kind of challenge. */
export interface AttemptProps extends Surroundings, BoardEvents {
  readonly opened: Opened;
}

interface Props {
  readonly named: NamedChallenge;
  readonly linked: LinkResult<Submission> | null;
  readonly file: OpenFile | undefined;
  /** Opens the challenge with the solution that its author has left in this browser, if there is one. */
  readonly onResume: (() => void) | undefined;
  readonly Attempt: ComponentType<AttemptProps>;
}

function firstBoard(linked: Props["linked"], authors: Answer | undefined, saved: Answer | undefined): BoardState {
  if (linked?.ok) return { opened: { origin: "link", answer: linked.value.answer } };
  if (linked !== null)
    return {
      opened: { origin: "link", answer: undefined },
      rejection: (lang) => describeFileProblem(lang, linked.problem, "link"),
    };
  return {
    opened: authors === undefined ? { origin: "player", answer: saved } : { origin: "author", answer: authors },
  };
}

export function ChallengePage({ named, linked, file, onResume, Attempt }: Props) {
  const { challenge, source } = named;
  const messages = useMessages(CHALLENGE_MESSAGES);
  const authorMessages = useMessages(AUTHOR_MESSAGES);
  const lang = useLang();
  const isOfCourse = typeof source === "string";
  const place = isOfCourse ? placeOf(challengeStepId(source)) : 0;
  const authorsSolution = file && challenge.solution;
  const saved = useMemo(() => new SavedAttempts(named), [named]);
  const board = useBoard(named, firstBoard(linked, authorsSolution, saved.first), saved);
  const { origin, solution, open } = board;
  // A file without a solution may be an author's draft, or the copy that a student was given.
  const [isAuthor, setIsAuthor] = useState(authorsSolution !== undefined);
  const [dialog, setDialog] = useState<"share" | "embed" | null>(null);
  usePageTitle(localize(challenge.title, lang));

  // If the URL kept a link's answer, a reload would put it in place of the player's own.
  const hasLeftLink = linked !== null && origin !== "link";
  useEffect(() => {
    if (hasLeftLink) void boardPath(named).then((path) => replaceUrl(siteUrl(path)));
  }, [hasLeftLink, named]);

  const courseSolution = useMemo(
    () => ({ isShown: origin === "course", show: () => open("course", challenge.solution) }),
    [origin, open, challenge],
  );
  const share = (): void => setDialog("share");
  const embed = (): void => setDialog("embed");
  const closeDialog = (): void => setDialog(null);
  const menu = (
    <>
      {challenge.kind === "break" && (
        <button type="button" onClick={embed}>
          {messages.embed}
        </button>
      )}
      <MarkingLink named={named} />
      {!isAuthor && (
        <button type="button" onClick={() => download(fileOf(named), isOfCourse ? source : "my")}>
          {messages.saveFile}
        </button>
      )}
      <a href={siteUrl("?challenge")}>{messages.openFile}</a>
      <hr />
    </>
  );
  const byline = isOfCourse ? (
    <>
      <span>{COURSE_MESSAGES[lang].step(place)}</span> <a href={siteUrl("stories/")}>{messages.back}</a>
    </>
  ) : (
    <AuthorsByline source={source} />
  );
  const notice = (
    <>
      {file && !isAuthor && <Button onClick={() => setIsAuthor(true)}>{authorMessages.claim}</Button>}
      {onResume && <Button onClick={onResume}>{authorMessages.resume}</Button>}
      {file && isAuthor && <AuthorPanel {...{ named, file, board }} />}
      <Notices {...{ named, board }} />
    </>
  );
  const canRecord = file !== undefined && isAuthor && origin !== "author" && solution !== undefined;
  // Share selects the solution's link, which an author could hand out by mistake.
  const sharedSolution = isAuthor ? undefined : solution;
  const onward = (
    <>
      {canRecord && <RecordSolution {...{ named, file, solution }} />}
      {sharedSolution !== undefined && <Button onClick={share}>{messages.solutionLink}</Button>}
    </>
  );
  return (
    <div className={`${page["page"]} ${css["page"]}`}>
      <Header current="learn" menu={menu} onShare={share} />
      {place > 0 && (
        <nav className={css["course"]} aria-label={COURSE_MESSAGES[lang].course}>
          <StepButtons steps={courseSteps(place, lang)} />
        </nav>
      )}
      <CourseSolutionContext value={isOfCourse ? courseSolution : null}>
        <Attempt opened={board.opened} {...board.events} {...{ byline, notice, onward }} />
      </CourseSolutionContext>
      {dialog === "share" && (
        <ShareChallenge named={named} solution={sharedSolution} onEmbed={embed} onClose={closeDialog} />
      )}
      {dialog === "embed" && <EmbedChallenge named={named} onClose={closeDialog} />}
    </div>
  );
}
