import { useEffect, useId, useRef, useState } from "react";
import type { Language } from "../../i18n/language.ts";
import { useLanguage, useText } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { MaskChoice } from "./mask-choice.tsx";
import { RecordEndNotice } from "./record-end-notice.tsx";
import { Save } from "./save.tsx";
import { ofSandbox } from "./source.ts";
import { useLink } from "./use-link.ts";
import { useStoryUrl } from "./use-story-address.ts";
import { useEmbedded } from "./use-embedded.ts";
import { EmbedButton } from "./embed/button.tsx";
import EmbedDialog from "./embed/dialog.tsx";
import type { LinkProblem } from "../../shared/problem.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { isLocal } from "../../shared/ui/is-local.ts";
import css from "../../views/panels/panels.module.css";

interface Props {
  readonly what: "share" | "embed";
  readonly onClose: () => void;
}

/** The link to the moment shown, or the frame that shows it on another page; always selectable, copied where allowed. */
export default function ShareDialog({ what, onClose }: Props) {
  const language = useLanguage();
  const { text } = language;
  const player = usePlayer();
  const story = useStoryUrl();
  const link = useLink();
  const address = link?.ok ? link.value : null;
  const failed = link?.ok === false ? link.problem : null;
  const embedded = useEmbedded();
  if (what === "embed" && address !== null)
    return (
      <EmbedDialog {...embedded} link={address} onClose={onClose}>
        <RecordEndNotice />
        <MaskChoice />
      </EmbedDialog>
    );
  return (
    <Dialog title={text(`${what}.heading`)} close={text("app.close")} onClose={onClose}>
      {what === "share" ? <p>{text("share.what")}</p> : null}
      <RecordEndNotice />
      <MaskChoice />
      {failed === null ? null : <p role="alert">{whyNot(language, failed)}</p>}
      {address === null ? (
        failed !== null ? null : (
          <p role="status">{text("share.preparing")}</p>
        )
      ) : (
        <>
          <Copyable label={text("share.link")} content={address} chosen />
          {isLocal(address) ? <p>{text("share.local")}</p> : null}
          {story === null ? null : <Copyable {...story} />}
          <EmbedButton {...embedded} link={address} />
        </>
      )}
      {what === "share" ? <Save source={ofSandbox(player, onClose)} /> : null}
    </Dialog>
  );
}

function whyNot({ text, number }: Language, problem: LinkProblem): string {
  if (problem.why === "too-large")
    return text("share.too-long", { limit: text(`link.limit.${problem.of}`, { limit: number(problem.limit) }) });
  return problem.why === "not-valid" ? text("share.not-valid", { path: problem.path }) : text("share.no-run");
}

interface CopyableProps {
  readonly label: string;
  readonly content: string;
  /** Selected from the start: one keystroke copies it. */
  readonly chosen?: boolean;
}

export function Copyable({ label, content, chosen = false }: CopyableProps) {
  const text = useText();
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const [said, setSaid] = useState("");
  useEffect(() => {
    if (chosen) field.current?.select();
  }, [chosen]);
  const copy = async (): Promise<void> => {
    field.current?.select();
    try {
      await navigator.clipboard.writeText(content);
      setSaid(text("share.copied"));
    } catch {
      setSaid(text("share.select"));
    }
  };
  return (
    <div className={css["copy"]}>
      <label htmlFor={id}>{label}</label>
      <textarea ref={field} id={id} readOnly rows={2} value={content} onFocus={(event) => event.target.select()} />
      <Button look="solid" onClick={() => void copy()}>
        {text("share.copy")}
      </Button>
      <p role="status">{said}</p>
    </div>
  );
}
