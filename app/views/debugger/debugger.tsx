/** The lock sandbox's debugger: the listing, the variables and the Step buttons, as items of the left column. */
import CodePanel from "../panels/lab/code-panel.tsx";

export function Debugger() {
  return (
    <div data-panel="code">
      <CodePanel />
    </div>
  );
}
