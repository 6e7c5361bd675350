/** The story page: the scenes' text beside the stage, and the timeline below. */
import { COURSE } from "virtual:course";
import { lazy, type ReactNode, Suspense, useEffect, useState } from "react";
import type { Alternative } from "../../features/branches/alternatives.ts";
import { otherLang } from "../../i18n/lang.ts";
import { inLang } from "../../i18n/messages.ts";
import { chooseLang } from "../../i18n/store.ts";
import { isAnsweredWrongly, isOver } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { Brand } from "../../shared/ui/brand.tsx";
import { useMedia } from "../../shared/ui/use-media.ts";
import { queryParam } from "../../shared/url/location.ts";
import { LANG_PARAMETER, siteUrl } from "../../shared/url/site.ts";
import { formatInstant, useStoryStrings } from "../../views/story/messages.ts";
import css from "../../views/story/page.module.css";
import { Stage } from "../../views/story/stage/stage.tsx";
import { Timeline } from "../../views/story/timeline/timeline.tsx";
import { TurnControls } from "../../views/story/turn-controls.tsx";
import { SceneList } from "./scene-list.tsx";

export function StoryPage() {
  const strings = useStoryStrings();
  const { id, script } = useReplayPlayback().story;
  const system = useReplayState(({ replay }) => replay.lab?.system);
  const { title, heading } = useReplayState(({ chapter }) => chapter);
  const branches = useBranches();
  useEffect(() => {
    document.title = `${strings.of(title)} · Lockstep`;
  }, [strings, title]);
  return (
    <div className={css["page"]}>
      <Header />
      <main className={css["story"]}>
        <h1>{strings.of(heading)}</h1>
        {branches.view ?? <Stage />}
        <div className={css["words"]}>
          <SceneList />
          {branches.offers}
          <RelatedCases />
          <Notices />
        </div>
        <Offers />
        {branches.view === null ? <Timeline /> : null}
        <p className={css["real"]}>
          {id === COURSE[0]?.id
            ? strings.realLock
            : `${strings.of(script.term)} · ${system === undefined ? strings.realRaft : strings.lab.real(system)}`}{" "}
          <a href={siteUrl("LICENSES.txt")}>{strings.licences}</a>
        </p>
      </main>
    </div>
  );
}

/** Links to related cases, shown with a chapter's last scene. */
function RelatedCases() {
  const strings = useStoryStrings();
  const { cases, part } = useReplayPlayback().story.script;
  const isDue = useReplayState(
    ({ chapter, scene, posterAge }) => posterAge === null && !chapter.waits && scene === chapter.scenes.length - 1,
  );
  if (cases === undefined || !isDue) return null;
  return (
    <p className={css["further"]}>
      {strings.more}
      {Object.entries(cases).map(([id, title]) => (
        <a key={id} href={siteUrl(`?story=${id}`)}>
          {strings.of(title)}
        </a>
      ))}
      {part === "lock" || part === "today" ? <a href={siteUrl("compare/")}>{strings.lab.which}</a> : null}
    </p>
  );
}

/** If they cannot be loaded, the buttons are left out. */
const BranchButtons = lazy(() =>
  import("./branch-buttons.tsx").then(
    ({ BranchButtons }) => ({ default: BranchButtons }),
    () => ({ default: () => null }),
  ),
);

/** The branch buttons, and the comparison view, which closes when playback moves. Both load on demand. */
function useBranches(): { readonly offers: ReactNode; readonly view: ReactNode } {
  const player = useReplayPlayback();
  const [view, setView] = useState<ReactNode>(null);
  const hasActed = useReplayState(({ replay }) => replay.userActions.length > 0);
  const isAtEnd = useReplayState((state) => isOver(state) && !state.chapter.waits);
  useEffect(
    () =>
      player.store.subscribe(
        (now, before) =>
          void ((now.playbackTime !== before.playbackTime || now.chapter !== before.chapter) && setView(null)),
      ),
    [player],
  );
  const show = async (alternative: Alternative): Promise<void> => {
    player.pause();
    const { StoryBranches } = await import("./branch-view.tsx");
    setView(<StoryBranches key={alternative.label[0]} alternative={alternative} onClose={() => setView(null)} />);
  };
  const choose = (alternative: Alternative): void =>
    void show(alternative).catch((error: unknown) => player.reportError(error));
  return {
    view,
    offers: <Suspense>{isAtEnd || hasActed ? <BranchButtons isAtEnd={isAtEnd} onChoose={choose} /> : null}</Suspense>,
  };
}

function Header() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const [dialog, setDialog] = useState<ReactNode>(null);
  const other = otherLang(strings.lang);
  const open = async (what: "share" | "embed"): Promise<void> => {
    player.pause();
    const [{ default: ShareDialog }, { openInSandbox }] = await Promise.all([
      import("../../features/share/share-dialog.tsx"),
      import("./open-file.ts"),
    ]);
    setDialog(
      <ShareDialog what={what} onOpenFile={(file) => void openInSandbox(file)} onClose={() => setDialog(null)} />,
    );
  };
  const fail = (error: unknown): void => player.reportError(error);
  const roomy = useMedia("(min-width: 56rem)");
  return (
    <header className={css["head"]}>
      <a className={css["brand"]} href={siteUrl("")}>
        <Brand />
        <span>Lockstep</span>
      </a>
      <nav aria-label={strings.sandboxes}>
        <a href={siteUrl("?sandbox=raft")}>Raft</a>
        <a href={siteUrl("?sandbox=etcd")}>etcd</a>
        <a href={siteUrl("?sandbox=locks")}>{strings.locks}</a>
      </nav>
      <a href={siteUrl("stories/")}>{strings.stories}</a>
      <button type="button" onClick={() => void open("share").catch(fail)}>
        {strings.share}
      </button>
      {roomy ? (
        <button type="button" onClick={() => void open("embed").catch(fail)}>
          {strings.embed}
        </button>
      ) : null}
      <button type="button" lang={other} onClick={() => chooseLang(other)}>
        {strings.other}
      </button>
      {dialog}
    </header>
  );
}

/** Buttons for the next chapters, or else the next story. The first is highlighted when this chapter ends. */
function Offers() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const { id, script } = player.story;
  const first = useReplayState(({ chapter }) => chapter.first);
  const due = useReplayState((state) => isOver(state) && !state.chapter.waits);
  const later = script.scenes.flatMap(({ offer }, index) =>
    offer !== undefined && index > first ? [{ ...offer, index }] : [],
  );
  const next = COURSE[COURSE.findIndex((story) => story.id === id) + 1];
  return (
    <div className={css["offers"]} data-due={due ? "" : undefined}>
      {/* Keyed by position, so that the focus stays on the first button. */}
      {later.map(({ label, term, index }, place) => (
        <button key={place} type="button" className={css["offer"]} onClick={() => void player.open(index)}>
          {strings.of(label)} <small>{strings.of(term)}</small>
        </button>
      ))}
      {later.length > 0 ? null : (
        <a className={css["offer"]} href={siteUrl(next === undefined ? "stories/" : `?story=${next.id}`)}>
          {next === undefined ? strings.stories : strings.of(next.title)}{" "}
          {next === undefined ? null : <small>{strings.nextStory}</small>}
        </a>
      )}
      {first === 0 ? null : (
        <button type="button" className={css["offer"]} onClick={() => void player.open(0)}>
          {strings.fromStart}
        </button>
      )}
      <button
        type="button"
        className={css["step"]}
        aria-label={strings.nextScene}
        onClick={() => void player.show(player.state.scene + 1)}
      >
        ›
      </button>
    </div>
  );
}

/** Notices about a wrong answer, a departure from the script or a failure, each with a button to continue. */
function Notices() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const missed = useReplayState(({ chapter }) => (chapter.waits ? undefined : chapter.missed[0]));
  const isWrong = useReplayState(isAnsweredWrongly);
  const leftOut = useReplayState(({ replay, at }) => replay.leftOut.findLast((action) => action.at <= at));
  const waits = useReplayState(({ pending }) => pending !== null);
  const failed = useReplayState((state) => state.failed);
  const lang = queryParam("lang") ?? "auto";
  const { title, scenes } = player.story.script;
  const lacks = [title, ...scenes.flatMap((scene) => [scene.title, scene.words])].some(
    (text) => inLang(text, strings.lang) === "",
  );
  return (
    <div className={css["notices"]} role="status">
      {LANG_PARAMETER.test(lang) ? null : <p>{strings.noLanguage(lang.slice(0, 20))}</p>}
      {lacks ? <p>{strings.onlyOther}</p> : null}
      {leftOut === undefined ? null : <p>{strings.leftOut(formatInstant(strings, leftOut.at, 2))}</p>}
      {isWrong ? (
        <p className={css["wrong"]}>
          {strings.notTheAnswer} <TurnControls />
        </p>
      ) : null}
      {missed === undefined ? null : (
        <p>
          {strings.offPath}{" "}
          <button type="button" onClick={() => void player.open(missed)}>
            {strings.backTo(missed + 1)}
          </button>
        </p>
      )}
      {waits ? <p className={css["late"]}>{strings.starting}</p> : null}
      {failed ? (
        <p>
          {strings.failed}{" "}
          <button type="button" onClick={() => location.reload()}>
            {strings.reload}
          </button>
        </p>
      ) : null}
    </div>
  );
}
