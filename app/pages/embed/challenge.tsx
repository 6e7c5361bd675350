/** Embeds a "Break it" challenge. Its rules apply to the host page's commands too. */
import { type ReactNode, useCallback, useEffect } from "react";
import { type BreakChallenge, type Move, movesOf } from "../../../engine/api/challenge.ts";
import { inMicros } from "../../../engine/index.ts";
import { EMBED_MESSAGES } from "../../features/share/embed/messages.ts";
import { localize } from "../../i18n/messages.ts";
import { currentLang, useMessages } from "../../i18n/store.ts";
import type { Compute } from "../../playback/playback.ts";
import { type ChallengePlayback, createChallengePlayback } from "../../playback/replay/challenge-player.ts";
import { isOver } from "../../playback/replay/state.ts";
import { PlaybackContext } from "../../playback/use.ts";
import type { Mark } from "../../sdk/protocol.ts";
import { type NamedChallenge, readChallengeFile } from "../../shared/challenge/file.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { loadViewsFor } from "../../views/story/lazy-views.ts";
import page from "../../views/story/page.module.css";
import { BreakBoard } from "../challenge/break/board.tsx";
import { useChallenge, useChallengeValue } from "../challenge/break/use.ts";
import { withoutFailingSolution } from "../challenge/break/verify.ts";
import { AuthorsByline } from "../challenge/byline.tsx";
import css from "../challenge/challenge.module.css";
import { pathOf } from "../challenge/links.ts";
import { CHALLENGE_MESSAGES } from "../challenge/messages.ts";
import { builtIn, challengeIn } from "../../shared/challenge/open.ts";
import { useTalkStrings } from "../talk/messages.ts";
import { hasSite, pageUrl } from "./appearance.ts";
import { type ContentStatus, type EmbedContent, RequestError } from "./content.ts";
import { engine } from "./engine.ts";
import { FullPageLink } from "./frame.tsx";
import { invalidSource, NotOpenedError } from "./not-opened.ts";
import { type EmbedOptions, isHostsFile } from "./options.ts";
import { reportAction, useFrame } from "./state.ts";

/** The height of the site's layout, which has the controls beside the run. */
const WIDE_HEIGHT = 700;

export async function challengeContent({ challenge: id, file, link = "", src }: EmbedOptions): Promise<EmbedContent> {
  const named = id === undefined ? (file ? await readChallengeFile(file) : challengeIn(link)) : builtIn(id);
  if (!named.ok) throw await invalidSource(currentLang(), file ? "file" : "link", named.problem, src);
  const { challenge, source } = named.value;
  if (challenge.kind === "fix") {
    const url = hasSite() ? pageUrl(await pathOf(named.value)) : "";
    throw new NotOpenedError("failed", { why: "needs-site" }, `${EMBED_MESSAGES[currentLang()].needsSite} ${url}`);
  }
  const compute: Compute = (task) => task(engine.coordinator);
  const checked = typeof source === "string" ? challenge : await withoutFailingSolution(challenge, compute);
  const [player] = await Promise.all([
    createChallengePlayback(checked, compute, reportAction),
    loadViewsFor(checked.plot),
  ]);
  return new ChallengeContent(player, named.value);
}

class ChallengeContent implements EmbedContent {
  readonly playback: ChallengePlayback;
  readonly view: ReactNode;
  /** The player has a limit of its own. */
  readonly acceptsCommands = true;
  readonly #challenge: BreakChallenge;

  constructor(playback: ChallengePlayback, named: NamedChallenge) {
    [this.playback, this.#challenge] = [playback, playback.challenge];
    this.view = (
      <PlaybackContext value={playback}>
        <ChallengeView key={JSON.stringify(named.source)} named={named} />
      </PlaybackContext>
    );
  }

  about() {
    const { title, plot } = this.#challenge;
    return {
      title: localize(title, currentLang()),
      steps: [],
      marks: ["start" as const],
      endsAt: plot.endsAt,
      isChallenge: true,
    };
  }

  status(): ContentStatus {
    const { isSolved, state } = this.playback;
    return {
      step: null,
      stopped: isSolved || isOver(state) ? "end" : null,
      verdict: isSolved ? CHALLENGE_MESSAGES[currentLang()].solved : null,
      violation: null,
      failed: state.failed ? "engine-failed" : null,
    };
  }

  load = async () => undefined;
  showPoster = async () => undefined;
  begin = async () => undefined;
  play = () => this.playback.play();
  close = () => this.playback.pause();
  next = () => this.playback.step("event");
  back = () => this.playback.stepBack("event");

  async seek(to: Mark, plays: boolean): Promise<void> {
    if (typeof to === "string" && to !== "start")
      throw new RequestError({ rule: "invalid", field: "to", problem: "seconds or start" });
    await this.playback.seek(this.#challenge.plot.startsAt + (to === "start" ? 0 : inMicros(to)));
    if (plays) this.play();
  }
}

function ChallengeView({ named }: { readonly named: NamedChallenge }) {
  const [measure, size] = useSize();
  useEffect(() => {
    if (size === null) return;
    const isWide = matchMedia("(width >= 56rem)").matches;
    useFrame.setState({ wantedHeight: isWide ? WIDE_HEIGHT : Math.ceil(size.height) + 2 });
  }, [size]);
  const byline = (
    <>
      {typeof named.source === "string" ? null : <Byline source={named.source} />} <SiteLink named={named} />
    </>
  );
  return (
    <div className={`${page["page"]} ${css["embedded"]}`} data-embedded>
      <div ref={measure}>
        <BreakBoard byline={byline} onward={<SolutionLink named={named} />} />
      </div>
    </div>
  );
}

function Byline({ source }: { readonly source: object }) {
  const { credit } = useTalkStrings();
  const isSelfHosted = useFrame(({ options }) => isHostsFile(options));
  return isSelfHosted ? <span>{credit}</span> : <AuthorsByline source={source} />;
}

function SiteLink({ named }: { readonly named: NamedChallenge }) {
  const path = useAsync(useCallback(() => pathOf(named), [named]));
  return typeof path === "string" && hasSite() ? <FullPageLink path={path} /> : null;
}

/** A sandboxed frame cannot write to the clipboard, so the link is text to select. */
function SolutionLink({ named }: { readonly named: NamedChallenge }) {
  const [messages, { challenge }] = [useMessages(CHALLENGE_MESSAGES), useChallenge()];
  const moves = useChallengeValue(({ taken }) => JSON.stringify(movesOf(challenge, taken)));
  const path = useAsync(useCallback(() => pathOf(named, { answer: JSON.parse(moves) as Move[] }), [named, moves]));
  return typeof path === "string" ? (
    <label>
      {messages.solutionLink}{" "}
      <input readOnly value={hasSite() ? pageUrl(path) : path} onFocus={({ target }) => target.select()} />
    </label>
  ) : null;
}
