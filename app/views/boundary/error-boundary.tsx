import { Component, type ComponentType, type ReactNode } from "react";
import { useText } from "../../i18n/use-text.ts";

/** What tells of failures comes in one piece. */
export { unfetched } from "./load-failed.tsx";

interface State {
  readonly error: unknown;
}

/** What goes wrong while a part is drawn stays in that part: it says so, and the rest of the page goes on. */
class Guard extends Component<{ readonly children: ReactNode }, State> {
  override state: State = { error: null };

  static getDerivedStateFromError(error: unknown): State {
    return { error };
  }

  override render(): ReactNode {
    const { error } = this.state;
    return error === null ? (
      this.props.children
    ) : (
      <Failed error={error} onAgain={() => this.setState({ error: null })} />
    );
  }
}

function Failed({ error, onAgain }: { readonly error: unknown; readonly onAgain: () => void }) {
  const text = useText();
  return (
    <p role="alert" className="failed">
      {text("app.part-failed", { detail: error instanceof Error ? error.message : String(error) })}{" "}
      <button type="button" onClick={onAgain}>
        {text("app.part-again")}
      </button>
    </p>
  );
}

export function guarded<Props extends object>(Part: ComponentType<Props>): ComponentType<Props> {
  return function Guarded(props) {
    return (
      <Guard>
        <Part {...props} />
      </Guard>
    );
  };
}
