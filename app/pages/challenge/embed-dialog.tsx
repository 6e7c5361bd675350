/** The Embed dialog of a "Break it" challenge. Neither its link nor its file has the solution. */
import { useCallback } from "react";
import { EmbedDialog } from "../../features/share/embed/dialog.tsx";
import { attributesOfLink, type Opening, ownFile } from "../../features/share/embed/opening.ts";
import { localize } from "../../i18n/messages.ts";
import { useLang } from "../../i18n/store.ts";
import type { NamedChallenge } from "../../shared/challenge/file.ts";
import { jsonFile } from "../../shared/player/kit.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import { fileOf } from "./files.ts";
import { pathOf } from "./links.ts";

interface Props {
  readonly named: NamedChallenge;
  readonly onClose: () => void;
}

export default function EmbedChallenge({ named, onClose }: Props) {
  const { source, challenge } = named;
  const title = localize(challenge.title, useLang());
  const path = useAsync(useCallback(() => pathOf(named), [named]));
  const makeFile = useCallback(async () => ownFile("challenge", jsonFile(fileOf(named))), [named]);
  const forms: Omit<Opening, "id" | "label" | "title"> =
    typeof source === "string"
      ? { named: { challenge: source } }
      : {
          named: typeof path === "string" ? attributesOfLink(path) : null,
          problem: path instanceof Error ? "too-large" : undefined,
          makeFile,
        };
  return <EmbedDialog openings={[{ id: "challenge", label: title, title, ...forms }]} onClose={onClose} />;
}
