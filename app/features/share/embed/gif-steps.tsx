/** Some hosts can show no embed, so the dialog leads to an animation instead. */
import { useMessages } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { CopyField } from "../copy-field.tsx";
import { EMBED_MESSAGES } from "./messages.ts";
import { markdownImage } from "./snippets.ts";

export interface Gif {
  readonly fileName: string;
  /** Opens the Share dialog at its button for a GIF. */
  readonly onOpen: () => void;
}

/** These are no kinds of snippet, because they need neither a kit nor a preview. */
export const GIF_HOSTS = ["GitHub README", "Medium"] as const;
export type GifHost = (typeof GIF_HOSTS)[number];

interface Props {
  readonly host: GifHost;
  readonly title: string;
  readonly gif: Gif | undefined;
}

export function GifSteps({ host, title, gif }: Props) {
  const messages = useMessages(EMBED_MESSAGES);
  const { why, noGif } = host === "Medium" ? messages.medium : messages.readme;
  if (gif === undefined) return <p>{noGif}</p>;
  const line = markdownImage(title, gif.fileName);
  return (
    <>
      <p>{why}</p>
      {host !== "Medium" && <CopyField key={line} label={messages.line} content={line} rows={2} />}
      <div>
        <Button look="solid" onClick={gif.onOpen}>
          {messages.readme.open}
        </Button>
      </div>
    </>
  );
}
