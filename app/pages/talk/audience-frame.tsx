/**
 * The audience's screen inside the speaker's window. A slide is laid out by its window's size, so the copy gets a frame
 * of that size, which is then scaled down.
 */
import { type ReactNode, useCallback, useState, useSyncExternalStore } from "react";
import { createPortal } from "react-dom";
import { useSize } from "../../shared/ui/use-size.ts";
import { mirrorStyles } from "./mirror-styles.ts";
import css from "./speaker.module.css";

function onResize(listener: () => void): () => void {
  addEventListener("resize", listener);
  return () => removeEventListener("resize", listener);
}

async function prepare(blank: Document): Promise<HTMLElement> {
  Object.assign(blank.documentElement.dataset, document.documentElement.dataset);
  await mirrorStyles(blank);
  return blank.body.appendChild(Object.assign(blank.createElement("div"), { id: "root" }));
}

export function AudienceFrame({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const width = useSyncExternalStore(onResize, () => innerWidth);
  const height = useSyncExternalStore(onResize, () => innerHeight);
  const [measure, box] = useSize();
  const [root, setRoot] = useState<HTMLElement | null>(null);
  const attach = useCallback((frame: HTMLIFrameElement | null): void => {
    const blank = frame?.contentDocument;
    if (!blank) return;
    // A frame's first document is in quirks mode, and Firefox would replace it. Writing one prevents both.
    blank.write("<!doctype html>");
    blank.close();
    void prepare(blank).then(setRoot);
  }, []);
  const scale = box === null ? 0 : Math.min(box.width / width, box.height / height);
  return (
    <div ref={measure} className={css["audienceView"]} inert aria-hidden>
      {/* oxlint-disable-next-line react/iframe-missing-sandbox -- it loads nothing, and this page draws into it */}
      <iframe ref={attach} title={title} style={{ width, height, scale }} />
      {root && createPortal(children, root)}
    </div>
  );
}
