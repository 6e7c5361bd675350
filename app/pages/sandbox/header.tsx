/** The sandbox's header: navigation, the drawers, reset, sharing, theme, help and language. */
import { useState } from "react";
import { create } from "zustand";
import { otherLang } from "../../i18n/lang.ts";
import { loadLang } from "../../i18n/language.ts";
import { localize } from "../../i18n/messages.ts";
import { chooseLang, useMessages } from "../../i18n/store.ts";
import { useLanguage, useText } from "../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { subjectOf, writtenStory } from "../../playback/store/selectors.ts";
import { usePlaybackValue } from "../../playback/use.ts";
import "../../shared/styles/header.css";
import { Brand } from "../../shared/ui/brand.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { chooseTheme, THEMES, useTheme } from "../../shared/ui/theme.ts";
import { useMedia } from "../../shared/ui/use-media.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { SiteLink } from "../../views/panels/site-link.tsx";
import { FRAME_MESSAGES } from "../../views/sandbox/messages.ts";
import css from "./header.module.css";
import { openInSandbox } from "./open-file.ts";
import { toggleDrawer, usePanelState } from "./panel-state.ts";
import { useSession } from "./session.ts";

const ShareDialog = lazyPanel(() => import("../../features/share/share-dialog.tsx"));

type Dialog = "share" | "embed" | null;
/** This is outside the header's state, so an open dialog survives a switch to another sandbox page. */
const useOpen = create<{ dialog: Dialog }>(() => ({ dialog: null }));
const setDialog = (dialog: Dialog): void => useOpen.setState({ dialog });

/** With `onReturn`, another view covers the sandbox, so the header omits the controls of its run. */
type Props =
  | { readonly onHelp: () => void; readonly onReturn?: undefined }
  | { readonly onHelp?: undefined; readonly onReturn: () => void };

export function Header({ onHelp, onReturn }: Props) {
  const showsRun = onReturn === undefined;
  const { text, find, lang } = useLanguage();
  const messages = useMessages(FRAME_MESSAGES);
  const story = useRunState(writtenStory);
  const title = useRunState(({ loadedStory }) => loadedStory?.title && localize(loadedStory.title, lang));
  const subject = useRunState(subjectOf);
  const drawer = usePanelState((state) => state.drawer);
  const [player, session, other] = [usePlayer(), useSession(), otherLang(lang)];
  const roomy = useMedia("(min-width: 64rem)");
  const { dialog } = useOpen();
  const [isMenuOpen, setMenuOpen] = useState(false);
  const runName =
    story === undefined ? text("app.run") : (find(`labstory.${story}`) ?? find(`story.${story}`) ?? title);
  const openFile = (file: File): void => {
    setDialog(null);
    void openInSandbox(player, file);
  };
  // Leaving the gateway's page would disconnect its clients. Their run is annotated from its file.
  const isConnected = usePlaybackValue((playback) => playback.info().externalClients === "connected");
  const annotate = (): void =>
    void import("../handoff/annotate.ts")
      .then(({ annotateRun }) => annotateRun(player))
      .catch((error: unknown) => player.reportError(error));
  return (
    <header className={css["page"]}>
      <div className="head">
        {showsRun ? (
          <button
            type="button"
            className={css["skip"]}
            onClick={() => document.querySelector<SVGElement>("[data-member]")?.focus()}
          >
            {text("app.skip")}
          </button>
        ) : null}
        <h1>
          <SiteLink to="./" className="brand">
            <Brand />
            <span>{text("app.name")}</span>
          </SiteLink>
        </h1>
        <nav aria-label={text("app.subject")}>
          {(["raft", "etcd", "labs"] as const).map((id) => (
            <button
              key={id}
              type="button"
              aria-current={id === subject ? "page" : undefined}
              onClick={() => (id === subject ? onReturn?.() : void session.switchTo(id))}
            >
              {text(`app.subject.${id}`)}
            </button>
          ))}
        </nav>
        <p className={css["story"]}>{showsRun ? runName : null}</p>
        <button
          type="button"
          className={css["menu"]}
          aria-label={messages.menu}
          aria-expanded={isMenuOpen}
          onClick={() => setMenuOpen(!isMenuOpen)}
        >
          <Icon name="menu" />
        </button>
        <div className={css["actions"]}>
          <SiteLink to="stories/">{text("app.stories")}</SiteLink>
          {showsRun ? (
            <>
              {(["details", "settings"] as const).map((name) => (
                <button
                  key={name}
                  type="button"
                  data-drawer={name}
                  aria-expanded={drawer === name}
                  onClick={() => toggleDrawer(name)}
                >
                  {messages[name]}
                </button>
              ))}
              <button type="button" onClick={() => void session.reset()}>
                {messages.reset}
              </button>
              {isConnected ? null : (
                <button type="button" onClick={annotate}>
                  {messages.annotate}
                </button>
              )}
              <button type="button" onClick={() => setDialog("share")}>
                {text("share.button")}
              </button>
              {roomy ? (
                <button type="button" onClick={() => setDialog("embed")}>
                  {text("embed.button")}
                </button>
              ) : null}
            </>
          ) : null}
          {roomy ? <LargeTypeButton /> : null}
          <ThemeButton />
          {showsRun ? (
            <button type="button" aria-label={text("app.keys.label")} aria-keyshortcuts="?" onClick={onHelp}>
              ?
            </button>
          ) : null}
          <button
            type="button"
            lang={other}
            aria-label={text("app.language.label")}
            onClick={() => void loadLang(other).then(() => chooseLang(other))}
          >
            {text("app.language")}
          </button>
        </div>
      </div>
      {dialog && <ShareDialog what={dialog} onOpenFile={openFile} onClose={() => setDialog(null)} />}
    </header>
  );
}

function LargeTypeButton() {
  const label = useText()("app.present");
  const [isOn, setOn] = useState(() => document.documentElement.hasAttribute("data-present"));
  const toggle = (): void => setOn(document.documentElement.toggleAttribute("data-present"));
  return (
    <button type="button" title={label} aria-label={label} aria-pressed={isOn} onClick={toggle}>
      <Icon name="present" />
    </button>
  );
}

function ThemeButton() {
  const [text, theme] = [useText(), useTheme()];
  const next = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] ?? "auto";
  const label = text("app.theme.label", { theme: text(`app.theme.${theme}`), next: text(`app.theme.${next}`) });
  return (
    <button type="button" title={label} aria-label={label} onClick={() => chooseTheme(next)}>
      <Icon name={theme} />
    </button>
  );
}
