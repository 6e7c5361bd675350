import { useCallback } from "react";
import { CopyField } from "../../features/share/copy-field.tsx";
import { MESSAGES as SHARE_MESSAGES } from "../../features/share/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import type { Answer, NamedChallenge } from "../../shared/challenge/file.ts";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";
import { isLocal, siteUrl } from "../../shared/url/site.ts";
import { pathOf } from "./links.ts";
import { CHALLENGE_MESSAGES } from "./messages.ts";

interface ShareProps {
  readonly named: NamedChallenge;
  readonly solution: Answer | undefined;
  readonly onClose: () => void;
}

export function ShareChallenge({ named, solution, onClose }: ShareProps) {
  const { source } = named;
  const [messages, share] = [useMessages(CHALLENGE_MESSAGES), useMessages(SHARE_MESSAGES)];
  const paths = useAsync(
    useCallback(
      () => Promise.all([pathOf(named), solution === undefined ? null : pathOf(named, solution)]),
      [named, solution],
    ),
  );
  const [plain, solved] = Array.isArray(paths) ? paths : [];
  const site = new URL(".", location.href).href;
  const attribute = typeof source === "string" ? `challenge="${source}"` : `s="${plain?.split("#s=")[1]}"`;
  return (
    <Dialog title={messages.share} close={messages.close} onClose={onClose}>
      {paths instanceof Error ? <p role="alert">{messages.tooLarge}</p> : null}
      {solved ? <CopyField label={messages.solutionLink} content={siteUrl(solved)} isSelected /> : null}
      {plain === undefined ? null : (
        <>
          <CopyField label={messages.challengeLink} content={siteUrl(plain)} isSelected={!solved} />
          <CopyField
            label={messages.embed}
            content={`<script src="${site}lockstep.js"></script>\n<lockstep-story ${attribute}></lockstep-story>`}
          />
          {isLocal(site) ? <p>{share.local}</p> : null}
        </>
      )}
    </Dialog>
  );
}
