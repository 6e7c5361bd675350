/** What stands around any stage in a frame: its title, what is wrong, the play button, the way to the whole page. */
import { type ReactNode, useCallback, useEffect, useLayoutEffect, useRef, useState, useSyncExternalStore } from "react";
import { Brand } from "../../shared/ui/brand.tsx";
import { classes } from "../../shared/ui/css.ts";
import { Icon } from "../../shared/ui/icon.tsx";
import { useSize } from "../../shared/ui/use-size.ts";
import page from "../../views/story/page.module.css";
import { useWords } from "../../views/story/strings.ts";
import { pageUrl } from "./appearance.ts";
import css from "./frame.module.css";
import { useFrameWords } from "./messages.ts";
import type { PauseReason } from "./show.ts";
import { emit, play, useFrame, useShows } from "./state.ts";

function useTitle(): string {
  useWords();
  const show = useFrame((frame) => frame.show);
  // A live run loses its story's title when the user changes it.
  const subscribe = useCallback(
    (listener: () => void) => show?.playback.subscribe(listener) ?? (() => undefined),
    [show],
  );
  return useSyncExternalStore(subscribe, () => show?.about().title ?? "");
}

export function Frame() {
  const words = useFrameWords();
  const { show, mistakes, workersBlocked } = useFrame();
  const title = useTitle();
  useEffect(() => {
    document.title = `${title} · Lockstep`;
  }, [title]);
  return (
    <div className={css["frame"]}>
      <div role="alert">
        {mistakes.map(({ given, allowed }) => (
          <p key={given}>{words.mistake(given, allowed.join(", "))}</p>
        ))}
        {workersBlocked ? <p>{words.workers}</p> : null}
      </div>
      {show?.view}
    </div>
  );
}

export function Card({ told = false, children }: { readonly told?: boolean; readonly children: ReactNode }) {
  const begun = useFrame((frame) => frame.begun);
  const act = useFrame(({ asked }) => asked.act ?? "all");
  return (
    <main className={classes(told ? page["page"] : undefined, css["card"])} data-act={begun ? act : "poster"}>
      <h1 className={useShows("title") ? undefined : "heard"}>{useTitle()}</h1>
      {children}
    </main>
  );
}

/** The stage has the size that it needs, and is drawn smaller in a frame that has less. The host is told what would do. */
export function Room({ grows = false, children }: { readonly grows?: boolean; readonly children: ReactNode }) {
  const [measureRoom, room] = useSize();
  const [measureStage, stage] = useSize();
  const { begun, asked } = useFrame();
  const most = useRef({ width: 0, height: 0 });
  useLayoutEffect(() => {
    if (room === null || stage === null || room.width === 0) return;
    // It never shrinks in mid-story: the text below it would jump.
    const height = Math.max(stage.height, most.current.width === room.width ? most.current.height : 0);
    most.current = { width: room.width, height };
    const wantedHeight = innerHeight - room.height + height;
    if (Math.abs(wantedHeight - (useFrame.getState().wantedHeight ?? 0)) > 1) useFrame.setState({ wantedHeight });
  }, [room, stage]);
  const scale =
    room === null || stage === null ? 1 : Math.min(1, room.height / stage.height, room.width / stage.width) || 1;
  const inert = !begun || (asked.act ?? "all") !== "all";
  return (
    // The play button does the same for the keyboard.
    <div ref={measureRoom} className={css["room"]} role="presentation" onClick={begun ? undefined : () => void play()}>
      <div ref={measureStage} className={grows ? css["gauge"] : css["scaled"]} style={{ scale }} inert={inert}>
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

/** @param invites what a poster says beside it */
export function PlayButton({ playing, invites }: { readonly playing: boolean; readonly invites?: string }) {
  const [words, said, title] = [useWords(), useFrameWords(), useTitle()];
  const { begun, show, asked } = useFrame();
  if ((!useShows("play") || asked.act === "none") && begun) return null;
  const invitation = invites ?? words.play;
  return (
    <button
      type="button"
      className={css["play"]}
      aria-label={begun ? (playing ? words.pause : words.play) : said.play(title)}
      onClick={() => (playing ? show?.playback.pause() : void play())}
    >
      <i>
        <Icon name={playing ? "pause" : "play"} size={20} />
      </i>
      {begun ? null : invitation}
    </button>
  );
}

export function Stopped({ why, children }: { readonly why: PauseReason | null; readonly children?: ReactNode }) {
  const held = useFrame((frame) => frame.held);
  return (
    <p className={css["stopped"]} aria-live="polite">
      {useFrameWords().stopped[held ?? why ?? ""]} {children}
    </p>
  );
}

/** A sandboxed frame can open nothing: it asks its host to, and shows the address. */
export function WayOut({ path }: { readonly path: string }) {
  const words = useFrameWords();
  const [shown, setShown] = useState(false);
  const address = pageUrl(path);
  if (!useShows("open")) return null;
  return (
    <>
      <a
        className={css["out"]}
        href={address}
        target="_blank"
        rel="noopener"
        aria-label={words.open}
        onClick={(event) => {
          if (window.origin !== "null" || window.parent === window) return;
          event.preventDefault();
          if (!shown) emit({ type: "page", address });
          setShown(!shown);
        }}
      >
        <Brand /> <span>Lockstep</span>
      </a>
      {shown ? (
        <label className={css["address"]}>
          {words.address} <input readOnly value={address} onFocus={({ target }) => target.select()} />
        </label>
      ) : null}
    </>
  );
}
