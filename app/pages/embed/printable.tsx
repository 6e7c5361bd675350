import { Fragment, type ReactNode, useEffect, useState } from "react";
import { flushSync } from "react-dom";
import { isInView } from "./in-view.ts";

/**
 * Browsers run no resize observers in a cross-origin frame that is out of view, so its drawing may be laid out for an
 * earlier size. Mounting it again just before printing makes every part measure itself.
 */
export function Printable({ children }: { readonly children: ReactNode }) {
  const [prints, setPrints] = useState(0);
  useEffect(() => {
    const remount = (): void => {
      if (!isInView()) flushSync(() => setPrints((count) => count + 1));
    };
    addEventListener("beforeprint", remount);
    return () => removeEventListener("beforeprint", remount);
  }, []);
  return <Fragment key={prints}>{children}</Fragment>;
}
