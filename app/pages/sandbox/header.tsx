/** The sandbox's header: the run's name, Share, and a menu with everything that a first visit does not need. */
import { type ReactNode, useLayoutEffect, useState } from "react";
import { create } from "zustand";
import { loadLang } from "../../i18n/language.ts";
import { localize } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { runAgain } from "../../playback/live/run-again.ts";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import type { SharedRecording } from "../../playback/outgoing.ts";
import { holdMoment } from "../../playback/playback.ts";
import { subjectOf, writtenStory } from "../../playback/store/selectors.ts";
import { usePlaybackValue } from "../../playback/use.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { Header } from "../../views/header/header.tsx";
import { HEADER_MESSAGES } from "../../views/header/messages.ts";
import type { Section } from "../../views/header/site-header.tsx";
import { FRAME_MESSAGES } from "../../views/live/sandbox/messages.ts";
import { StepKinds } from "../../views/live/timeline/step-kinds.tsx";
import { MESSAGES as WHY_MESSAGES } from "../../views/why-button/messages.ts";
import { useAskWhy } from "../../views/why-button/why-button.tsx";
import { useEditorState } from "./editor-state.ts";
import css from "./frame.module.css";
import { openInSandbox } from "./open-file.ts";
import { toggleDrawer, usePanelState } from "./panel-state.ts";
import { useEarlierRuns, useSession } from "./session.ts";
import { Button } from "../../shared/ui/button.tsx";

const ShareDialog = lazyPanel(() => import("../../features/share/share-dialog.tsx"));

type Dialog = "share" | "embed" | null;
/** This is outside the header's state, so an open dialog survives a switch to another sandbox page. */
const useOpen = create<{ dialog: Dialog }>(() => ({ dialog: null }));
const setDialog = (dialog: Dialog): void => useOpen.setState({ dialog });

/** With `onReturn`, another view covers the sandbox, so the header omits the controls of its run. */
type Props =
  | { readonly onHelp: () => void; readonly onReturn?: undefined }
  | { readonly onHelp?: undefined; readonly onReturn: () => void };

export function SandboxHeader({ onHelp, onReturn, tools }: Props & { readonly tools?: ReactNode }) {
  const { find, lang } = useLanguage();
  const messages = useMessages(FRAME_MESSAGES);
  const story = useRunState(writtenStory);
  const title = useRunState(({ loadedStory }) => loadedStory?.title && localize(loadedStory.title, lang));
  const subject = useRunState((state) => (state.status === "opening" ? undefined : subjectOf(state)));
  const editedSource = useEditorState((state) => state.text);
  const [player, session] = [usePlayer(), useSession()];
  const { dialog } = useOpen();
  // The dialog's code may take a while to load.
  useLayoutEffect(() => {
    if (dialog !== null) holdMoment(player);
  }, [dialog, player]);
  const current = session.isHome ? undefined : subject;
  const runName =
    story === undefined ? messages.defaultRun : (find(`labstory.${story}`) ?? find(`story.${story}`) ?? title);
  const openFile = (file: File): void => {
    setDialog(null);
    void openInSandbox(player, file);
  };
  // Leaving the gateway's page would disconnect its clients. Their run is annotated from its file.
  const isConnected = usePlaybackValue((playback) => playback.info().externalClients === "connected");
  const annotate = (drafted?: SharedRecording): void =>
    void import("../handoff/annotate.ts")
      .then(({ annotateRun }) => annotateRun(player, drafted))
      .catch((error: unknown) => player.reportError(error));
  const onAnnotate = isConnected ? undefined : annotate;
  const onSection = (section: Section | "home"): boolean => {
    if (section === "home") return session.returnHome();
    if (section === current && section !== "etcd" && (onReturn || !session.isViewingCase)) onReturn?.();
    else if (section === "raft" || section === "etcd" || section === "labs") void session.switchTo(section);
    else return false;
    return true;
  };
  const menu = (
    <>
      {onHelp && <RunItems onHelp={onHelp} onAnnotate={onAnnotate} />}
      <LargeTypeButton />
    </>
  );
  return (
    <>
      {onHelp && (
        <nav aria-label={messages.skip} className={css["skip"]}>
          <button type="button" onClick={() => document.querySelector<SVGElement>("[data-member]")?.focus()}>
            {messages.skip}
          </button>
        </nav>
      )}
      <Header {...{ menu, onSection, loadLang }} current={current} onShare={onHelp && (() => setDialog("share"))}>
        <h1 className="sr-only">{messages.name}</h1>
        <p className={css["runName"]} title={onHelp && runName}>
          <span className={story === undefined ? css["tagline"] : undefined}>
            {onHelp && !session.isHome && runName}
          </span>
        </p>
        {tools}
      </Header>
      {dialog && (
        <ShareDialog
          editedSource={editedSource}
          what={dialog}
          onOpenFile={openFile}
          onAnnotate={onAnnotate}
          onClose={() => setDialog(null)}
        />
      )}
    </>
  );
}

export function EmbedButton({ isInHeader = false }: { readonly isInHeader?: boolean }) {
  const props = { onClick: () => setDialog("embed"), children: useMessages(FRAME_MESSAGES).embed };
  return isInHeader ? <button type="button" className="share" {...props} /> : <Button {...props} />;
}

function RunItems({
  onHelp,
  onAnnotate,
}: {
  readonly onHelp: () => void;
  readonly onAnnotate: (() => void) | undefined;
}) {
  const messages = useMessages(FRAME_MESSAGES);
  const header = useMessages(HEADER_MESSAGES);
  const { diagram } = useMessages(WHY_MESSAGES);
  const [player, session, askWhy] = [usePlayer(), useSession(), useAskWhy()];
  const drawer = usePanelState((state) => state.drawer);
  return (
    <>
      {(["details", "settings"] as const).map((name, i) => (
        <button
          key={name}
          type="button"
          data-drawer={name}
          aria-expanded={drawer === name}
          aria-keyshortcuts={String(i + 1)}
          onClick={() => toggleDrawer(name)}
        >
          {messages[name]}
        </button>
      ))}
      <button type="button" aria-haspopup="dialog" onClick={() => askWhy()}>
        {diagram}
      </button>
      <button type="button" onClick={() => void runAgain(player)}>
        {messages.replay}
      </button>
      <button type="button" onClick={() => void session.reset()}>
        {messages.reset}
      </button>
      <button type="button" aria-haspopup="dialog" onClick={() => useEarlierRuns.setState({ isListOpen: true })}>
        {messages.earlier}
      </button>
      <StepKinds />
      <hr />
      {onAnnotate && (
        <button type="button" onClick={() => onAnnotate()}>
          {header.annotate}
        </button>
      )}
      <button type="button" onClick={() => setDialog("embed")}>
        {header.embed}
      </button>
      <hr />
      <button type="button" aria-keyshortcuts="?" onClick={onHelp}>
        {messages.help}
      </button>
    </>
  );
}

function LargeTypeButton() {
  const [isOn, setOn] = useState(() => document.documentElement.hasAttribute("data-present"));
  const toggle = (): void => setOn(document.documentElement.toggleAttribute("data-present"));
  return (
    <button type="button" aria-pressed={isOn} onClick={toggle}>
      {useMessages(FRAME_MESSAGES).largeType}
    </button>
  );
}
