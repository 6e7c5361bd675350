/** The components around an embed's stage: title, error messages, play button and link to the full page. */
import { type ReactNode, useCallback, useLayoutEffect, useRef, useState, useSyncExternalStore } from "react";
import { Brand } from "../../shared/ui/brand.tsx";
import { classes } from "../../shared/ui/css.ts";
import { Icon } from "../../shared/ui/icon.tsx";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import page from "../../views/story/page.module.css";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import { useTalkStrings } from "../talk/messages.ts";
import { hasSite, pageUrl } from "./appearance.ts";
import css from "./frame.module.css";
import { useEmbedStrings } from "./messages.ts";
import { PresentLink } from "./present-link.tsx";
import type { PauseReason } from "./content.ts";
import { emit, play, useFrame, useShows } from "./state.ts";
import { canType } from "./options.ts";
import { Printable } from "./printable.tsx";

export function useTitle(): string {
  useStoryStrings();
  const show = useFrame((frame) => frame.show);
  // A live run loses its story's title when the user changes it.
  const subscribe = useCallback(
    (listener: () => void) => show?.playback.subscribe(listener) ?? (() => undefined),
    [show],
  );
  return useSyncExternalStore(subscribe, () => show?.about().title ?? "");
}

export function Frame() {
  const strings = useEmbedStrings();
  const { show, failure, invalidOptions, workersBlocked } = useFrame();
  const title = useTitle();
  usePageTitle(title);
  return (
    <div className={css["frame"]}>
      <div role="alert">
        {invalidOptions.map(({ given, allowed, nearest }) => (
          <p key={given}>
            {nearest === undefined ? strings.invalidOption(given, allowed.join(", ")) : strings.noStory(given, nearest)}
          </p>
        ))}
        {workersBlocked ? <p>{strings.workers}</p> : null}
        {failure === null ? null : <p>{failure}</p>}
      </div>
      <Printable>
        {show?.view ?? (failure === null ? <p className={css["loading"]}>{strings.loading}</p> : null)}
      </Printable>
    </div>
  );
}

interface CardProps {
  readonly isStory?: boolean;
  readonly isControl?: boolean;
  /** The title is an author's, so Lockstep has not checked it. */
  readonly isAuthored?: boolean;
  /** The clients run an author's program. */
  readonly hasCode: boolean;
  /** A credit replaces the labels of the title and the program. */
  readonly isSelfHosted?: boolean;
  /** The content shows the title itself. */
  readonly hasOwnTitle?: boolean;
  readonly children: ReactNode;
}

export function Card({ isStory, isControl, isAuthored, hasCode, isSelfHosted, hasOwnTitle, children }: CardProps) {
  const [{ authorsTitle }, { authorsCode }] = [useEmbedStrings(), useStoryStrings()];
  const { credit } = useTalkStrings();
  const byline = isSelfHosted ? credit : isAuthored && authorsTitle;
  const started = useFrame((frame) => frame.started);
  const act = useFrame(({ options }) => options.act ?? "all");
  return (
    <main
      className={classes(isStory ? page["page"] : undefined, css["card"])}
      data-act={isControl ? "slide" : started ? act : "poster"}
    >
      <hgroup className={useShows("title") && !hasOwnTitle ? css["title"] : "sr-only"}>
        <h1>{useTitle()}</h1>
        {byline ? <p className={css["author"]}>{byline}</p> : null}
      </hgroup>
      {hasCode && !isSelfHosted ? <p className={css["author"]}>{authorsCode}</p> : null}
      {children}
    </main>
  );
}

interface ViewportProps {
  readonly grows?: boolean;
  readonly isStack?: boolean;
  /** Default: the stage is inert unless the reader may act on it. */
  readonly inert?: boolean;
  /** In pixels: the height that a stage that grows asks for. */
  readonly height?: number;
  readonly children: ReactNode;
}

/** The width and the language for which any viewport last asked for a height. */
let lastFrame = "";

/** Scales the stage down if the frame is too small, and reports the height that it needs to the host page. */
export function StageViewport({ grows = false, isStack = false, inert: isInert, height, children }: ViewportProps) {
  const [measureRoom, room] = useSize();
  const [measureStage, stage] = useSize();
  const { started, options } = useFrame();
  const { lang } = useStoryStrings();
  const roomElement = useRef<HTMLDivElement>(null);
  const measuredFor = useRef("");
  useLayoutEffect(() => {
    if (room === null || stage === null || room.width === 0) return;
    // Once the run has started, the height is fixed for each width, because the text below the frame would jump.
    const layout = `${room.width} ${lang}`;
    if (started && measuredFor.current === layout) return;
    // The state may be older than the host's last resize.
    const roomHeight = roomElement.current?.clientHeight ?? room.height;
    // If the text alone overflows the frame, the result is too small, and is corrected after the host has resized it.
    if (roomHeight > 0) measuredFor.current = layout;
    const needed = innerHeight - roomHeight + stage.height;
    const asked = useFrame.getState().wantedHeight ?? 0;
    // A lock's picture replaces the viewport of its poster, and must not shrink the frame under the reader's pointer.
    const frame = `${innerWidth} ${lang}`;
    const wantedHeight = started && lastFrame === frame ? Math.max(asked, needed) : needed;
    lastFrame = frame;
    if (Math.abs(wantedHeight - asked) > 1) useFrame.setState({ wantedHeight });
  }, [room, stage, started, lang]);
  const scale =
    room === null || stage === null ? 1 : Math.min(1, room.height / stage.height, room.width / stage.width) || 1;
  const inert = isInert ?? (!started || (options.act ?? "all") !== "all");
  return (
    // Keyboard users have the play button.
    <div
      ref={roomElement}
      className={css["room"]}
      role="presentation"
      onClick={started ? undefined : () => void play()}
    >
      <div ref={measureRoom} className={css["extent"]} />
      <div
        ref={measureStage}
        className={grows ? css["gauge"] : css["scaled"]}
        data-stack={isStack ? "" : undefined}
        data-typing={canType(options) ? "" : undefined}
        style={{ scale, height }}
        inert={inert}
      >
        {grows ? null : children}
      </div>
      {grows ? (
        <div className={css["grown"]} inert={inert}>
          {children}
        </div>
      ) : null}
    </div>
  );
}

/** @param label the text beside the icon on a poster */
export function PlayButton({ playing, label }: { readonly playing: boolean; readonly label?: string }) {
  const [strings, embedStrings, title] = [useStoryStrings(), useEmbedStrings(), useTitle()];
  const { started, show, options } = useFrame();
  if ((!useShows("play") || options.act === "none") && started) return null;
  const invitation = label ?? strings.play;
  return (
    <button
      type="button"
      className={css["play"]}
      aria-label={started ? (playing ? strings.pause : strings.play) : embedStrings.play(title)}
      onClick={() => (playing ? show?.playback.pause() : void play())}
    >
      <i>
        <Icon name={playing ? "pause" : "play"} size={20} />
      </i>
      {started ? null : invitation}
    </button>
  );
}

export function Stopped({ why, children }: { readonly why: PauseReason | null; readonly children?: ReactNode }) {
  const pausedBy = useFrame((frame) => frame.pausedBy);
  return (
    <p className={css["stopped"]} aria-live="polite">
      {useEmbedStrings().stopped[pausedBy ?? why ?? ""]} {children}
    </p>
  );
}

/** A sandboxed frame cannot open a window, so it asks the host page to, and shows the URL. */
export function FullPageLink({ path }: { readonly path: string }) {
  const strings = useEmbedStrings();
  const [shown, setShown] = useState(false);
  const url = pageUrl(path);
  if (!useShows("open")) return null;
  if (!hasSite()) return <PresentLink />;
  return (
    <>
      <a
        className={css["out"]}
        href={url}
        target="_blank"
        rel="noopener"
        aria-label={strings.open}
        onClick={(event) => {
          if (window.origin !== "null" || window.parent === window) return;
          event.preventDefault();
          if (!shown) emit({ type: "page", address: url });
          setShown(!shown);
        }}
      >
        <Brand /> <span>Lockstep</span>
      </a>
      {shown ? (
        <label className={css["address"]}>
          {strings.address} <input readOnly value={url} onFocus={({ target }) => target.select()} />
        </label>
      ) : null}
    </>
  );
}
