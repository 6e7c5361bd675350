/** For a dialog that exports a run: says that the export ends before the moment on the stage. */
import { useBoth } from "../../i18n/use-both.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useWorld } from "../../playback/store/use.ts";

export function RecordEndNotice() {
  const of = useBoth();
  const { seconds } = useLanguage();
  const recordEndsAt = useWorld((world) => world.recordEndsAt);
  if (recordEndsAt === undefined) return null;
  const time = seconds(recordEndsAt, 1);
  return (
    <p>
      <strong>
        {of([
          `The record filled up at ${time}. Links, run files, traces and pictures of the run end there; only a picture of the page shows the present.`,
          `记录在 ${time} 时已满。链接、运行文件、轨迹和运行的图片都到此为止；只有页面截图显示的是现在。`,
        ])}
      </strong>
    </p>
  );
}
