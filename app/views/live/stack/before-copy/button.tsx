import { useState } from "react";
import type { Micros } from "../../../../../engine/index.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { usePlayer, useView } from "../../../../playback/live/use.ts";
import { StagedButton } from "../staged/button.tsx";
import { crashBeforeCopy } from "./play.ts";
import { lastSoundGrant } from "./stage.ts";

const MESSAGES = defineMessages({
  en: {
    label: "Crash before the copy",
    about:
      "Goes back to the last handover without a fault, cuts off the copies of that write, and crashes the server that has it.",
    obstacles: {
      oneServer: "There is one server, so nothing is copied.",
      noHolder: "Nobody has had the lock yet.",
      faults: "It needs a handover at which every server is well. Repair them, and wait for the next holder.",
      unlisted: "The servers do not show who holds this lock.",
    },
    noCopy: "The last handover was not copied. Wait for the next one.",
  },
  zh: {
    label: "在复制之前宕机",
    about: "回到上一次没有故障的交接，切断那次写入的复制，再让拥有它的服务器宕机。",
    obstacles: {
      oneServer: "只有一台服务器，所以没有复制。",
      noHolder: "还没有人拿到过锁。",
      faults: "需要一次所有服务器都正常的交接。请先修复它们，再等下一个持有者。",
      unlisted: "从服务器上看不出谁持有这把锁。",
    },
    noCopy: "上一次交接没有复制。请等下一次。",
  },
});

export default function CrashBeforeCopyButton() {
  const messages = useMessages(MESSAGES);
  const player = usePlayer();
  const grant = useView(lastSoundGrant);
  const [failed, setFailed] = useState<Micros | null>(null);
  const reason = typeof grant === "string" ? messages.obstacles[grant] : grant === failed ? messages.noCopy : null;
  const stage = async (): Promise<boolean> => {
    if (typeof grant === "string") return false;
    const isStaged = await crashBeforeCopy(player, grant);
    if (!isStaged) setFailed(grant);
    return isStaged;
  };
  return <StagedButton label={messages.label} about={messages.about} reason={reason} onStage={stage} />;
}
