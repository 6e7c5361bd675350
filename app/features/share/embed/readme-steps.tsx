/** A README on GitHub can show no embed, so the dialog leads to an animation instead. */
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

export function ReadmeSteps({ title, gif }: { readonly title: string; readonly gif: Gif | undefined }) {
  const messages = useMessages(EMBED_MESSAGES);
  if (gif === undefined) return <p>{messages.readme.noGif}</p>;
  const line = markdownImage(title, gif.fileName);
  return (
    <>
      <p>{messages.readme.why}</p>
      <CopyField key={line} label={messages.line} content={line} rows={2} />
      <div>
        <Button look="solid" onClick={gif.onOpen}>
          {messages.readme.open}
        </Button>
      </div>
    </>
  );
}
