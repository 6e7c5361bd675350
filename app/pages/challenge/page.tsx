/** The site's page around a challenge: the course, the reader's progress, sharing, and the verdict on a link. */
import { type ComponentType, type ReactNode, useCallback, useState } from "react";
import { COURSE } from "virtual:stories";
import { CHALLENGE_FILES } from "../../../engine/challenge.ts";
import { challengeStepId, pathOfStep } from "../../../engine/replay.ts";
import { localize } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { type Answer, fingerprintOf, type NamedChallenge } from "../../shared/challenge/file.ts";
import { type LinkResult, refuse } from "../../shared/link/link.ts";
import { finishSteps } from "../../shared/progress.ts";
import { Button } from "../../shared/ui/button.tsx";
import { saveFile } from "../../shared/ui/save-file.ts";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { describeFileProblem } from "../../views/file-problem.ts";
import { Header } from "../../views/header/header.tsx";
import page from "../../views/story/page.module.css";
import type { Rejection } from "./break/verify.ts";
import { AuthorsByline } from "./byline.tsx";
import css from "./challenge.module.css";
import { ShareChallenge, VerifyLink } from "./dialogs.tsx";
import { CHALLENGE_MESSAGES } from "./messages.ts";
import { answerIn } from "./open.ts";
import type { Surroundings } from "./parts.tsx";

/** What the page gives the view of either kind of challenge. The callbacks are stable. */
export interface AttemptProps extends Surroundings {
  /** A link's answer, to run and to judge. */
  readonly claimed: Answer | undefined;
  readonly onVerdict: (rejection: Rejection | null) => void;
  /** The answer on screen solves the challenge, or with undefined no longer does. */
  readonly onSolution: (answer: Answer | undefined, isOwn: boolean) => void;
}

interface Props {
  readonly named: NamedChallenge;
  readonly linked: LinkResult<Answer> | null;
  readonly Attempt: ComponentType<AttemptProps>;
}

export function ChallengePage({ named: { challenge, source }, linked, Attempt }: Props) {
  const [messages, lang] = [useMessages(CHALLENGE_MESSAGES), useLang()];
  const [claim, setClaim] = useState(linked);
  const [verdict, setVerdict] = useState<{ readonly rejection: Rejection | null }>();
  const [solution, setSolution] = useState<Answer>();
  const [dialog, setDialog] = useState<ReactNode>(null);
  const step = challengeStepId(typeof source === "string" ? source : fingerprintOf(source));
  const place = COURSE.indexOf(step) + 1;
  usePageTitle(localize(challenge.title, lang));

  const onVerdict = useCallback((rejection: Rejection | null) => setVerdict({ rejection }), []);
  const onSolution = useCallback(
    (answer: Answer | undefined, isOwn: boolean) => {
      setSolution(answer);
      if (isOwn) setClaim(null);
      if (isOwn && answer !== undefined && place > 0) finishSteps(step);
    },
    [step, place],
  );
  const close = (): void => setDialog(null);
  const share = (): void => setDialog(<ShareChallenge {...{ source, solution }} onClose={close} />);
  const verify = (link: string): void => {
    close();
    setVerdict(undefined);
    setClaim(answerIn(link, challenge) ?? refuse({ why: "not-a-link" }));
  };
  const save = (): void => {
    const [name, file] = typeof source === "string" ? [source, CHALLENGE_FILES.get(source)] : ["my", source];
    saveFile(new Blob([JSON.stringify(file, null, 2)], { type: "application/json" }), `${name}.challenge.json`);
  };

  const problem = claim?.ok === false ? claim.problem : undefined;
  const mistake =
    problem?.why === "not-a-link" ? messages.noAnswer : problem && describeFileProblem(lang, problem, "link");
  const reason = mistake ?? verdict?.rejection?.(lang);
  const outcome = reason !== undefined ? "rejected" : verdict ? "accepted" : "checking";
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
  const notice = claim && (
    <p className={css["verdict"]} role="alert" data-outcome={outcome}>
      <b>{messages.verdicts[outcome]}</b> {reason}
    </p>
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
      <Attempt {...{ byline, notice, onward, onVerdict, onSolution }} claimed={claim?.ok ? claim.value : undefined} />
      {dialog}
    </div>
  );
}
