/** The sandbox's header: navigation, sharing, theme, help and language. */
import { Suspense, useState } from "react";
import { create } from "zustand";
import { otherLang } from "../../i18n/lang.ts";
import { loadLang } from "../../i18n/language.ts";
import { localize } from "../../i18n/messages.ts";
import { chooseLang } from "../../i18n/store.ts";
import { useLanguage, useText } from "../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { type SandboxKind, subjectOf, writtenStory } from "../../playback/store/selectors.ts";
import { Brand } from "../../shared/ui/brand.tsx";
import { Button } from "../../shared/ui/button.tsx";
import controls from "../../shared/ui/controls.module.css";
import { Icon } from "../../shared/ui/icon.tsx";
import { chooseTheme, THEMES, useTheme } from "../../shared/ui/theme.ts";
import { useMedia } from "../../shared/ui/use-media.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { SiteLink } from "../../views/panels/site-link.tsx";
import { FIRST_LOCK_STORY, SUBJECT_SPECS, SUBJECT_SPEEDS } from "../../playback/live/subjects.ts";
import { setRunQuery } from "../../shared/url/location.ts";
import css from "./pages.module.css";

const ShareDialog = lazyPanel(() => import("../../features/share/share-dialog.tsx"));

type Dialog = "share" | "embed" | null;
/** This is outside the header's state, so an open dialog survives a switch to another sandbox page. */
const useOpen = create<{ dialog: Dialog }>(() => ({ dialog: null }));
const setDialog = (dialog: Dialog): void => useOpen.setState({ dialog });

interface Props {
  readonly onHelp: () => void;
}

export function Header({ onHelp }: Props) {
  const { text, find, lang } = useLanguage();
  const story = useRunState(writtenStory);
  const title = useRunState(({ loadedStory }) => loadedStory?.title && localize(loadedStory.title, lang));
  const [player, other, theme] = [usePlayer(), otherLang(lang), useTheme()];
  const roomy = useMedia("(min-width: 64rem)");
  const { dialog } = useOpen();
  const [present, setPresent] = useState(() => document.documentElement.dataset["present"] !== undefined);
  const next = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] ?? "auto";
  const togglePresent = (): void => {
    if (present) delete document.documentElement.dataset["present"];
    else document.documentElement.dataset["present"] = "";
    setPresent(!present);
  };
  const openFile = (file: File): void => {
    setDialog(null);
    void player.loadLink(file);
  };
  return (
    <header className={css["head"]}>
      <span className={css["skip"]}>
        <Button look="solid" onClick={() => document.querySelector<SVGElement>("[data-member]")?.focus()}>
          {text("app.skip")}
        </Button>
      </span>
      <h1>
        <SiteLink to="./" className={css["brand"]}>
          <Brand />
          {text("app.name")}
        </SiteLink>
      </h1>
      <Subjects />
      <p className={css["crumb"]}>
        <span>
          {story === undefined ? text("app.run") : (find(`labstory.${story}`) ?? find(`story.${story}`) ?? title)}
        </span>
      </p>
      <SiteLink to="stories/" className={css["stories"]}>
        {text("app.stories")}
      </SiteLink>
      <div className={css["actions"]}>
        <Button look="quiet" onClick={() => setDialog("share")}>
          {text("share.button")}
        </Button>
        {roomy ? (
          <Button look="quiet" onClick={() => setDialog("embed")}>
            {text("embed.button")}
          </Button>
        ) : null}
        {roomy ? (
          <Button look="quiet" square aria-label={text("app.present")} aria-pressed={present} onClick={togglePresent}>
            <Icon name="present" />
          </Button>
        ) : null}
        <Button
          look="quiet"
          square
          aria-label={text("app.theme.label", {
            theme: text(`app.theme.${theme}`),
            next: text(`app.theme.${next}`),
          })}
          onClick={() => chooseTheme(next)}
        >
          <Icon name={theme} />
        </Button>
        <Button look="quiet" square aria-label={text("app.keys.label")} aria-keyshortcuts="?" onClick={onHelp}>
          ?
        </Button>
        <Button
          look="quiet"
          lang={other}
          aria-label={text("app.language.label")}
          onClick={() => void loadLang(other).then(() => chooseLang(other))}
        >
          {text("app.language")}
        </Button>
      </div>
      {dialog === null ? null : (
        <Suspense fallback={null}>
          <ShareDialog what={dialog} onOpenFile={openFile} onClose={() => setDialog(null)} />
        </Suspense>
      )}
    </header>
  );
}

const SUBJECTS: readonly SandboxKind[] = ["raft", "etcd", "labs"];

/** The header's Raft, etcd and Locks buttons. Each starts a new run. */
function Subjects() {
  const text = useText();
  const player = usePlayer();
  const subject = useRunState(subjectOf);
  const isAuto = useRunState(({ speed }) => speed === "auto");
  const [loading, setLoading] = useState<SandboxKind | null>(null);
  const start = async (to: SandboxKind): Promise<boolean> => {
    if (to === "labs") return await player.openStory(FIRST_LOCK_STORY);
    if (!isAuto) player.setSpeed(SUBJECT_SPEEDS[to]);
    const opened = await player.restart(SUBJECT_SPECS[to]);
    if (opened) player.play();
    return opened;
  };
  const open = async (to: SandboxKind): Promise<void> => {
    if (to === subject) return;
    setLoading(to);
    if (await start(to)) setRunQuery({ sandbox: to === "labs" ? "locks" : to });
    setLoading(null);
  };
  return (
    <nav className={css["subjects"]} aria-label={text("app.subject")}>
      {SUBJECTS.map((id) => (
        <button
          key={id}
          type="button"
          className={controls["tab"]}
          aria-current={id === subject ? "page" : undefined}
          aria-busy={id === loading}
          onClick={() => void open(id)}
        >
          {text(`app.subject.${id}`)}
        </button>
      ))}
    </nav>
  );
}
