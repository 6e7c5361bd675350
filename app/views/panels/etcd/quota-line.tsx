import { fillLine, FILLED_BYTES_MAX } from "../../../../engine/console.ts";
import { NEWEST } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useWorld } from "../../../playback/store/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import css from "./etcd.module.css";
import { useConsole } from "./use-console.ts";

/** Shows the etcd release and its storage quota, with a button that fills a small quota. */
export function QuotaLine() {
  const { text, number } = useLanguage();
  const { release = NEWEST, quotaBytes } = useWorld(({ spec }) => spec.config.etcd) ?? {};
  const console = useConsole();
  if (quotaBytes === undefined) return <p className={css["quiet"]}>{text("storage.quota.default", { release })}</p>;
  return (
    <p className={css["quiet"]}>
      {text("storage.quota", { release, kilobytes: number(quotaBytes / 1_000) })}{" "}
      {console === null || quotaBytes > FILLED_BYTES_MAX ? null : (
        <Button onClick={() => console.run(fillLine(quotaBytes))}>{text("storage.fill")}</Button>
      )}
    </p>
  );
}
