import { Component, type ReactNode } from "react";
// oxlint-disable-next-line no-restricted-imports -- this module is the one that wraps createRoot
import { createRoot, type Root } from "react-dom/client";
import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { followFocus } from "../../shared/ui/focus.ts";

const MESSAGES = defineMessages({
  en: { failed: "This part of the page has failed:", retry: "Try again" },
  zh: { failed: "页面的这一部分出错了：", retry: "重试" },
});

interface State {
  readonly error: string | null;
}

/** Shows a rendering error in place of its children, so that the rest of the page keeps working. */
export class ErrorBoundary extends Component<{ readonly children: ReactNode }, State> {
  override state: State = { error: null };

  static getDerivedStateFromError(error: unknown): State {
    return { error: error instanceof Error ? error.message : String(error) };
  }

  override render(): ReactNode {
    const { error } = this.state;
    return error === null ? (
      this.props.children
    ) : (
      <Failure error={error} onRetry={() => this.setState({ error: null })} />
    );
  }
}

/** Creates a React root with an error boundary. The linter forbids any other way of creating one. */
export function renderRoot(container: Element, children: ReactNode): Root {
  followFocus();
  const root = createRoot(container);
  root.render(<ErrorBoundary>{children}</ErrorBoundary>);
  return root;
}

function Failure({ error, onRetry }: { readonly error: string; readonly onRetry: () => void }) {
  const messages = useMessages(MESSAGES);
  return (
    <p role="alert" className="failed">
      {messages.failed} {error}{" "}
      <button type="button" onClick={onRetry}>
        {messages.retry}
      </button>
    </p>
  );
}
