import type { ReactNode } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Icon } from "../../../shared/ui/icon.tsx";
import { NOTICE_MESSAGES } from "./notice-messages.ts";
import css from "./panels.module.css";

interface NoticeProps {
  readonly danger?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function Notice({ danger = false, onClose, children }: NoticeProps) {
  const messages = useMessages(NOTICE_MESSAGES);
  return (
    <div className={css["notice"]} data-danger={danger ? "" : undefined}>
      <div>{children}</div>
      <Button look="quiet" square aria-label={messages.dismiss} onClick={onClose}>
        <Icon name="close" size={12} />
      </Button>
    </div>
  );
}
