/** The site's page around a challenge: the course, the reader's progress, sharing, and the verdict on a link. */
import { type ComponentType, type ReactNode, useCallback, useEffect, useState } from "react";
import { COURSE } from "virtual:stories";
import { CHALLENGE_FILES } from "../../../engine/challenge.ts";
import { challengeStepId, pathOfStep } from "../../../engine/replay.ts";
import { localize } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { type Answer, fingerprintOf, type NamedChallenge } from "../../shared/challenge/file.ts";
import type { LinkResult } from "../../shared/link/link.ts";
import { finishSteps } from "../../shared/progress.ts";
import { Button } from "../../shared/ui/button.tsx";
import { saveFile } from "../../shared/ui/save-file.ts";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import { replaceUrl } from "../../shared/url/location.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { Header } from "../../views/header/header.tsx";
import page from "../../views/story/page.module.css";
import { AuthorsByline } from "./byline.tsx";
import css from "./challenge.module.css";
import { type Claim, claimOf, type Opened, type Rejection, shownClaim, Verdicts } from "./claims.tsx";
import { ShareChallenge, VerifyLink } from "./dialogs.tsx";
import { pathOf, splitLinks } from "./links.ts";
import { CHALLENGE_MESSAGES } from "./messages.ts";
import { type Submission, submissionIn } from "./open.ts";
import type { Surroundings } from "./parts.tsx";
import { saveAttempt, savedAttempt } from "./saved-attempt.ts";

/** What the page gives the view of either kind of challenge. The callbacks are stable. */
export interface AttemptProps extends Surroundings {
  readonly opened: Opened;
  /** A link's answer has been run and judged. */
  readonly onVerdict: (opened: Opened, rejection: Rejection | null) => void;
  /** The player has changed the answer, which is their own from now on. */
  readonly onAttempt: (answer: Answer) => void;
  /** The answer on screen solves the challenge, or with undefined no longer does. */
  readonly onSolution: (answer: Answer | undefined, isOwn: boolean) => void;
}

interface Props {
  readonly named: NamedChallenge;
  readonly linked: LinkResult<Submission> | null;
  readonly Attempt: ComponentType<AttemptProps>;
}

interface Board {
  readonly opened: Opened;
  readonly claims: readonly Claim[];
}

const boardOf = (claims: readonly Claim[], otherwise: Opened): Board => ({
  claims,
  opened: shownClaim(claims)?.opened ?? otherwise,
});

export function ChallengePage({ named, linked, Attempt }: Props) {
  const { challenge, source } = named;
  const [messages, lang] = [useMessages(CHALLENGE_MESSAGES), useLang()];
  const [solution, setSolution] = useState<Answer>();
  const [dialog, setDialog] = useState<ReactNode>(null);
  const step = challengeStepId(typeof source === "string" ? source : fingerprintOf(source));
  const place = COURSE.indexOf(step) + 1;
  const ownAttempt = (): Opened => ({ answer: savedAttempt(step, challenge), isLinked: false });
  const [board, setBoard] = useState(() => boardOf(linked ? [claimOf(linked)] : [], ownAttempt()));
  const { opened, claims } = board;
  const [unsaved, setUnsaved] = useState<Answer>();
  usePageTitle(localize(challenge.title, lang));

  // If the URL kept a link's answer, a reload would put it in place of the player's own.
  const hasLeftLink = linked !== null && claims.length === 0;
  useEffect(() => {
    if (hasLeftLink) void pathOf({ source }).then((path) => replaceUrl(siteUrl(path)));
  }, [hasLeftLink, source]);

  const onVerdict = useCallback(
    (judged: Opened, rejection: Rejection | null) => {
      const judge = (claim: Claim): Claim => (claim.opened === judged ? { rejection, ...claim } : claim);
      setBoard((last) => boardOf(last.claims.map(judge), last.opened));
    },
    [setBoard],
  );
  const onAttempt = useCallback(
    (answer: Answer) => {
      setUnsaved(saveAttempt(step, answer) ? undefined : answer);
      setBoard((last) => ({ ...last, claims: [] }));
    },
    [step, setBoard],
  );
  const onSolution = useCallback(
    (answer: Answer | undefined, isOwn: boolean) => {
      setSolution(answer);
      if (isOwn && answer !== undefined && place > 0) finishSteps(step);
    },
    [step, place],
  );
  const close = (): void => setDialog(null);
  const share = (): void => setDialog(<ShareChallenge {...{ named, solution }} onClose={close} />);
  const verify = (text: string): void => {
    close();
    setSolution(undefined);
    const pasted = splitLinks(text).map((link) => claimOf(submissionIn(link, named)));
    setBoard(boardOf(pasted, opened));
  };
  const save = (): void => {
    const [name, file] = typeof source === "string" ? [source, CHALLENGE_FILES.get(source)] : ["my", source];
    saveFile(new Blob([JSON.stringify(file, null, 2)], { type: "application/json" }), `${name}.challenge.json`);
  };

  const menu = (
    <>
      <button type="button" onClick={() => setDialog(<VerifyLink onLink={verify} onClose={close} />)}>
        {messages.verify}
      </button>
      <button type="button" onClick={save}>
        {messages.saveFile}
      </button>
      <a href={siteUrl("?challenge")}>{messages.openFile}</a>
      <hr />
    </>
  );
  const byline =
    typeof source === "string" ? (
      <>
        <span>{messages.step(place, COURSE.length)}</span> <a href={siteUrl("stories/")}>{messages.back}</a>
      </>
    ) : (
      <AuthorsByline source={source} />
    );
  const notice = (
    <>
      <Verdicts claims={claims} />
      {claims.length > 0 && ownAttempt().answer !== undefined && (
        <Button onClick={() => setBoard(boardOf([], ownAttempt()))}>{messages.ownAttempt}</Button>
      )}
      {unsaved !== undefined && (
        <p className={css["verdict"]} role="alert">
          {messages.notSaved}{" "}
          {typeof unsaved === "string" && (
            <Button onClick={() => saveFile(new Blob([unsaved], { type: "text/plain" }), "lock.ts")}>
              {messages.download}
            </Button>
          )}
        </p>
      )}
    </>
  );
  const onward = (
    <>
      {place > 0 && (
        <a href={siteUrl(pathOfStep(COURSE[place]))}>{place < COURSE.length ? messages.next : messages.back}</a>
      )}
      <Button onClick={share}>{messages.solutionLink}</Button>
    </>
  );
  return (
    <div className={`${page["page"]} ${css["page"]}`}>
      <Header current="learn" menu={menu} onShare={share} />
      <Attempt {...{ byline, notice, onward, opened, onVerdict, onAttempt, onSolution }} />
      {dialog}
    </div>
  );
}
