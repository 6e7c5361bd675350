/** The components around an embed's stage: title, error messages and link to the full page. */
import { type ReactNode, useCallback, useState, useSyncExternalStore } from "react";
import { Brand } from "../../shared/ui/brand.tsx";
import { classes } from "../../shared/ui/css.ts";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import page from "../../views/story/page.module.css";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import { useTalkStrings } from "../talk/messages.ts";
import { hasSite, pageUrl } from "./appearance.ts";
import css from "./frame.module.css";
import { useEmbedStrings } from "./messages.ts";
import { PresentLink } from "./present-link.tsx";
import type { PauseReason } from "./content.ts";
import { emit, useFrame, useShows } from "./state.ts";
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
  readonly isLow?: boolean;
  /** The title has given way, but its byline stays. */
  readonly isTitleHidden?: boolean;
  readonly children: ReactNode;
}

export function Card(props: CardProps) {
  const {
    isStory,
    isControl: isSlider,
    isAuthored,
    hasCode,
    isSelfHosted,
    hasOwnTitle,
    isLow,
    isTitleHidden,
    children,
  } = props;
  const [{ authorsTitle }, { authorsCode }] = [useEmbedStrings(), useStoryStrings()];
  const { credit } = useTalkStrings();
  const byline = isSelfHosted ? credit : isAuthored && authorsTitle;
  const started = useFrame((frame) => frame.started);
  const act = useFrame(({ options }) => options.act ?? "all");
  return (
    <main
      className={classes(isStory ? page["page"] : undefined, css["card"])}
      data-act={isSlider ? "slide" : started ? act : "poster"}
      data-low={isLow ? "" : undefined}
    >
      <hgroup className={useShows("title") && !hasOwnTitle ? css["title"] : "sr-only"}>
        <h1 className={isTitleHidden ? "sr-only" : undefined}>{useTitle()}</h1>
        {byline ? <p className={css["author"]}>{byline}</p> : null}
      </hgroup>
      {hasCode && !isSelfHosted ? <p className={css["author"]}>{authorsCode}</p> : null}
      {children}
    </main>
  );
}

export function Stopped({
  why,
  verdict,
  children,
}: {
  readonly why: PauseReason | "chapter" | null;
  /** A live run announces its own events, so its verdict stays outside this live region. */
  readonly verdict?: ReactNode;
  readonly children?: ReactNode;
}) {
  const pausedBy = useFrame((frame) => frame.pausedBy);
  return (
    <p className={css["stopped"]}>
      <span aria-live="polite">
        {useEmbedStrings().stopped[pausedBy ?? why ?? ""]} {children}
      </span>
      {verdict && <b>{verdict}</b>}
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
