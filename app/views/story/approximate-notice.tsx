import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { usePlayback } from "../../playback/use.ts";

const MESSAGES = defineMessages({
  en: { warning: "This run is from another release, so it may end differently here." },
  zh: { warning: "这次运行来自其他版本，在这里结局可能不同。" },
});

/** Warns that the story on screen may differ from the one that its author recorded. */
export function ApproximateNotice({ className }: { readonly className?: string | undefined }) {
  const { warning } = useMessages(MESSAGES);
  return usePlayback().info().bundle?.isApproximate ? <em className={className}>{warning}</em> : null;
}
